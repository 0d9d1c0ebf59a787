/**
 * Bundles the runtime of simulated programs (programs/guest/) into a script that is evaluated in each of their contexts. Its value
 * is a function of the host. Streams and events must live in the guest, because they schedule callbacks and create promises.
 */
import { build } from 'rolldown';

const GUEST = 'src/programs/guest';
const INLINE = '\0inline:';
/** What readable-stream imports. The guest's globals are installed before it loads. */
const STAND_INS = {
  'process/': 'globalThis.process',
  buffer: '{ Buffer }',
  'string_decoder/': "__host.builtin('string_decoder')",
  'abort-controller': '{ AbortController, AbortSignal }',
};

/** @param {string} file */
export const bundleGuest = (file) =>
  build({
    input: `${GUEST}/main.ts`,
    platform: 'browser',
    logLevel: 'warn',
    // The package's own entry for browsers exports Readable, where Node exports Stream.
    resolve: { alias: { 'node:stream': 'readable-stream/lib/stream.js' } },
    plugins: [
      {
        name: 'stand-ins',
        resolveId: (id) => (Object.hasOwn(STAND_INS, id) ? INLINE + id : null),
        load: (id) => (id.startsWith(INLINE) ? `module.exports = ${STAND_INS[id.slice(INLINE.length)]};` : null),
      },
    ],
    output: {
      file,
      format: 'iife',
      name: 'guest',
      comments: false,
      postBanner: '(function (__host) {"use strict";',
      postFooter: 'return guest.control;})',
    },
  });

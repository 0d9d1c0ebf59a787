/**
 * Bundles the runtime of simulated programs (programs/guest/) into a script that is evaluated in each of their contexts. Its value
 * is a function of the host. Streams and events must live in the guest, because they schedule callbacks and create promises.
 */
import { createRequire } from 'node:module';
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

const ALIAS = {
  // The package's own entry for browsers exports Readable, where Node exports Stream.
  'node:stream': 'readable-stream/lib/stream.js',
  // Its CommonJS build: the functions of an ES module would be created at every start of a guest.
  'web-streams-polyfill': createRequire(import.meta.url).resolve('web-streams-polyfill'),
};

/**
 * Makes the namespace object of a module on first use. The bundler makes them all at the start, which most of a guest's start-up went into.
 * @param {string} code
 */
function deferNamespaces(code) {
  const names = new Set();
  const declared = code.replace(/\bvar (\w+_exports(?:\$\d+)?) = (?=(?:\/\*.*?\*\/ )?__exportAll\()/g, (_, name) => {
    names.add(name);
    return `var ${name}$made, ${name}$get = () => ${name}$made ??= `;
  });
  return declared.replace(/\b\w+_exports(?:\$\d+)?(?![\w$])/g, (name) => (names.has(name) ? `(${name}$get())` : name));
}

/**
 * Makes the error classes of readable-stream on first use, which saves a twentieth of a server's start-up. The package only constructs them.
 * @param {string} code
 * @param {string} id
 */
function deferErrors(code, id) {
  if (!/readable-stream.lib.ours.errors\.js$/.test(id)) return null;
  const deferred = `function E(code, ...details) {
    let type;
    codes[code] = function (...args) { return new (type ??= defineError(code, ...details))(...args); };
  }`;
  const edited = code
    .replace('function E(', 'function defineError(')
    .replace('codes[code] = NodeError', 'return NodeError');
  return `${edited}\n${deferred}`;
}

/** @param {string} file */
export const bundleGuest = (file) =>
  build({
    input: `${GUEST}/main.ts`,
    platform: 'browser',
    logLevel: 'warn',
    resolve: { alias: ALIAS },
    plugins: [
      {
        name: 'stand-ins',
        resolveId: (id) => (Object.hasOwn(STAND_INS, id) ? INLINE + id : null),
        load: (id) => (id.startsWith(INLINE) ? `module.exports = ${STAND_INS[id.slice(INLINE.length)]};` : null),
      },
      { name: 'defer', transform: deferErrors, renderChunk: deferNamespaces },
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

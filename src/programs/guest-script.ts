/** The guest runtime (`guest/`), which the build bundles into one script. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { Script } from 'node:vm';

/** Seen from the joined program, from dist/programs/ and from the sources. */
const PLACES = ['./guest.js', '../program/guest.js', '../../dist/program/guest.js'];

let loaded: { readonly script: Script; readonly digest: string } | undefined;

/** The value of the script is a function from `SystemCalls` to `GuestControl`. */
export function guestScript(): { readonly script: Script; readonly digest: string } {
  if (loaded !== undefined) return loaded;
  const file = PLACES.map((place) => new URL(place, import.meta.url)).find((url) => existsSync(url));
  if (file === undefined) throw new Error('dist/program/guest.js is missing: run npm run build');
  const code = readFileSync(file, 'utf8');
  const digest = createHash('sha256').update(code).digest('hex');
  loaded = { script: new Script(code, { filename: 'fivenines-guest' }), digest };
  return loaded;
}

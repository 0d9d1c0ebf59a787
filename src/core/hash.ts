/** Hashes of numbers and texts. */

/**
 * The finaliser of MurmurHash3 (A. Appleby, 2011): a bijection on 32-bit words in which every bit of the input changes
 * every bit of the output with a chance of about one half. 0 stays 0. `word` counts modulo 2³²; the result is an integer in
 * [0, 2³²).
 */
export function mix32(word: number): number {
  let hash = word ^ (word >>> 16);
  hash = Math.imul(hash, 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

/**
 * MurmurHash3_x86_32 (A. Appleby, 2011, public domain) of a text's UTF-8 bytes: for names and keys, and not
 * against an adversary. Integers have `mix32`. An integer in [0, 2³²). Another `seed` makes another function.
 */
export function murmur3(text: string, seed = 0): number {
  const bytes = NON_ASCII.test(text) ? utf8(text) : text;
  const whole = bytes.length & ~3;
  let hash = seed | 0;
  for (let i = 0; i < whole; i += 4) hash = mixIn(hash, littleEndian(bytes, i, i + 4));
  return mix32(hash ^ scramble(littleEndian(bytes, whole, bytes.length)) ^ bytes.length);
}

const NON_ASCII = /[\u0080-\uffff]/;

function littleEndian(bytes: string, start: number, end: number): number {
  let word = 0;
  for (let i = end - 1; i >= start; i--) word = (word << 8) | bytes.charCodeAt(i);
  return word;
}

/** One round of MurmurHash3: mixes the next input word into `hash`. Returns a signed integer. */
export function mixIn(hash: number, word: number): number {
  const mixed = hash ^ scramble(word);
  return (Math.imul((mixed << 13) | (mixed >>> 19), 5) + 0xe6546b64) | 0;
}

function scramble(word: number): number {
  const product = Math.imul(word, 0xcc9e2d51);
  return Math.imul((product << 15) | (product >>> 17), 0x1b873593);
}

/** One character for each byte. Surrogates without a partner are encoded like any other code point. */
function utf8(text: string): string {
  const bytes: number[] = [];
  for (const character of text) {
    const code = character.codePointAt(0) as number;
    if (code < 0x80) bytes.push(code);
    else if (code < 0x800) bytes.push(0xc0 | (code >> 6), continuation(code));
    else if (code < 0x10000) bytes.push(0xe0 | (code >> 12), continuation(code >> 6), continuation(code));
    else bytes.push(0xf0 | (code >> 18), continuation(code >> 12), continuation(code >> 6), continuation(code));
  }
  return bytes.map((byte) => String.fromCharCode(byte)).join('');
}

const continuation = (bits: number): number => 0x80 | (bits & 0x3f);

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
 * MurmurHash3_x86_32 (A. Appleby, 2011, public domain) of a text's UTF-8 bytes: for names, not on hot paths, and not
 * against an adversary. Integers have `mix32`. An integer in [0, 2³²). Another `seed` makes another function.
 */
export function murmur3(text: string, seed = 0): number {
  const bytes = utf8(text);
  const whole = bytes.length & ~3;
  let hash = seed | 0;
  for (let i = 0; i < whole; i += 4) {
    hash = mixIn(hash, bytes[i] | (bytes[i + 1] << 8) | (bytes[i + 2] << 16) | (bytes[i + 3] << 24));
  }
  let tail = 0;
  for (let i = bytes.length - 1; i >= whole; i--) tail = (tail << 8) | bytes[i];
  return mix32(hash ^ scramble(tail) ^ bytes.length);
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

/** Surrogates without a partner are encoded like any other code point. */
function utf8(text: string): number[] {
  const bytes: number[] = [];
  for (const character of text) {
    const code = character.codePointAt(0) as number;
    if (code < 0x80) bytes.push(code);
    else if (code < 0x800) bytes.push(0xc0 | (code >> 6), continuation(code));
    else if (code < 0x10000) bytes.push(0xe0 | (code >> 12), continuation(code >> 6), continuation(code));
    else bytes.push(0xf0 | (code >> 18), continuation(code >> 12), continuation(code >> 6), continuation(code));
  }
  return bytes;
}

const continuation = (bits: number): number => 0x80 | (bits & 0x3f);

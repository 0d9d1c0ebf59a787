/** `node:crypto`: Node's own hashes and ciphers, and random values from the node's seeded stream. */
import { codedError } from './errors.ts';
import { withCallback } from './event-loop.ts';
import { type Callback, host } from './host.ts';
import { pick } from './pick.ts';

function randomFillSync<T extends ArrayBuffer | ArrayBufferView>(target: T, offset = 0, size?: number): T {
  const view = ArrayBuffer.isView(target) ? target : new Uint8Array(target);
  const unit = (view as Uint8Array).BYTES_PER_ELEMENT ?? 1;
  const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  const end = size === undefined ? bytes.length : (offset + size) * unit;
  for (let i = offset * unit; i < end; i++) bytes[i] = host.random() * 256;
  return target;
}

function randomInt(first: number, second?: number): number {
  const [min, max] = second === undefined ? [0, first] : [first, second];
  if (!(max > min)) throw codedError('ERR_OUT_OF_RANGE', 'The value of "max" is out of range.', RangeError);
  // One draw has only 32 bits.
  const share = (Math.floor(host.random() * 2 ** 21) + host.random()) / 2 ** 21;
  return min + Math.floor(share * (max - min));
}

function randomUUID(): string {
  const bytes = randomFillSync(Buffer.alloc(16));
  bytes[6] = (bytes[6] & 0x0f) | 0x40;
  bytes[8] = (bytes[8] & 0x3f) | 0x80;
  return bytes.toString('hex').replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

const optionalCallback =
  (work: Callback) =>
  (...args: unknown[]): unknown =>
    typeof args.at(-1) === 'function' ? withCallback(work)(...args) : work(...args);

const getRandomValues = (target: ArrayBufferView) => randomFillSync(target);
const randomBytes = optionalCallback((size: number) => randomFillSync(Buffer.alloc(size)));
const pure = {
  ...pick('crypto', 'createHash createHmac hash getHashes timingSafeEqual createCipheriv createDecipheriv constants'),
  ...pick('crypto', 'pbkdf2Sync scryptSync hkdfSync createSecretKey createPublicKey createPrivateKey createVerify'),
  ...pick('crypto', 'Hash Hmac KeyObject getCiphers getCipherInfo getCurves getFips'),
};

const subtle = { enumerable: true, configurable: true, get: () => require('./web/subtle.ts').subtle };

export const webcrypto = Object.defineProperties({ getRandomValues, randomUUID }, { subtle });

export const crypto = {
  ...pure,
  randomBytes,
  pseudoRandomBytes: randomBytes,
  randomFillSync,
  randomUUID,
  getRandomValues,
  webcrypto,
  randomInt: optionalCallback(randomInt),
  randomFill: withCallback(randomFillSync),
  pbkdf2: withCallback(pure.pbkdf2Sync as Callback),
  scrypt: withCallback(pure.scryptSync as Callback),
};

Object.defineProperties(crypto, { subtle });

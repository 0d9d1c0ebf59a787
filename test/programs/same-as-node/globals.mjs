import assert from 'node:assert/strict';
import { createHash, randomBytes, randomInt, randomUUID } from 'node:crypto';
import { EventEmitter, on, once } from 'node:events';
import path from 'node:path';
import { createInterface } from 'node:readline';
import Stream, { Readable, Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs, promisify } from 'node:util';
import zlib from 'node:zlib';
import { attempt } from './_helpers.mjs';

for await (const line of createInterface({ input: process.stdin })) console.log('line', JSON.stringify(line));
console.log(path.basename(fileURLToPath(import.meta.url)), parseArgs({ allowPositionals: true }).positionals);
console.log('%s is %d', 'one', 1, { nested: [new Map([[1, new Set([2])]])] }, Buffer.from('hi'), new Date(0));
console.log(Buffer.from('é') instanceof Uint8Array, new TextEncoder().encode('a') instanceof Uint8Array);
console.log(randomBytes(4).length, randomInt(5, 6), /^[\da-f-]{14}4[\da-f-]{21}$/.test(randomUUID()));
console.log(createHash('sha1').update('a').digest('base64url'), new URL('/b?c=1', 'http://a').searchParams.get('c'));
console.log(String(await promisify(zlib.gunzip)(await promisify(zlib.gzip)('compressed'))));
console.log(
  new Date() instanceof Date,
  new (class extends Date {})(5).getTime(),
  typeof Date(),
  typeof process.hrtime.bigint(),
);

const original = { list: [1], map: new Map([['a', new Date(1)]]), bytes: Uint8Array.of(1) };
original.self = original;
const copy = structuredClone(original);
console.log(copy, copy.map instanceof Map, copy.self === copy);
await attempt('clone', () => structuredClone(() => {}));
await attempt('range', () => Buffer.alloc(1).readUInt32BE(0));
await attempt('url', () => new URL('nothing'));
await attempt('assert', () => assert.deepEqual({ a: [1] }, { a: [2] }));
await attempt('rejects', () => assert.rejects(Promise.reject(new Error('a')), /a/));
await attempt('import', async () => (await import('node:os')).EOL.length);

const emitter = new EventEmitter();
setImmediate(() => emitter.emit('error', new RangeError('failed')));
await attempt('once', () => once(emitter, 'never'));
setImmediate(() => [1, 2].map((value) => emitter.emit('value', value)));
for await (const [value] of on(emitter, 'value')) if (value === 2 || console.log('value', value)) break;

console.log(Stream.name, Stream === Stream.Stream, Readable.from([]) instanceof Stream, 'read' in new Stream());
const upper = new Transform({ transform: (chunk, _, done) => done(null, String(chunk).toUpperCase()) });
await pipeline(Readable.from(['a\n', 'b\n']), upper, process.stdout, { end: false });
process.on('SIGTERM', (signal) => {
  console.log(signal);
  process.exit(7);
});
process.kill(process.pid, 'SIGTERM');
setTimeout(() => {}, 50_000);

/** `node:stream` and `node:stream/consumers`: the npm package readable-stream, and what it leaves out. */
import { Blob, bytesOf } from './web/blob.ts';

// An import would copy every member.
const Stream = require('node:stream');

for (const type of ['Readable', 'Writable', 'Duplex'] as const) {
  for (const method of ['toWeb', 'fromWeb']) {
    const convert = (...args: unknown[]) => require('./web/stream-adapters.ts').adapters[type][method](...args);
    Object.assign(Stream[type], { [method]: convert });
  }
}

export const stream = Stream;

type Chunks = AsyncIterable<unknown>;

async function buffer(source: Chunks): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of source) chunks.push(bytesOf(chunk));
  return Buffer.concat(chunks);
}

export const consumers = {
  buffer,
  text: async (source: Chunks) => String(await buffer(source)),
  json: async (source: Chunks) => JSON.parse(String(await buffer(source))),
  blob: async (source: Chunks) => new Blob([await buffer(source)]),
  arrayBuffer: async (source: Chunks) => new Uint8Array(await buffer(source)).buffer,
};

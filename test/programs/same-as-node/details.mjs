import assert from 'node:assert';
import { readFileSync, writeSync } from 'node:fs';
import http from 'node:http';
import net from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import util, { isDeepStrictEqual } from 'node:util';
import { LOOPBACK, listen } from './_helpers.mjs';

Object.assign(process.env, { PORT: 80, NOTHING: undefined });
console.log([process.env.PORT, process.env.NOTHING], import.meta.env, import.meta.env?.MODE);
const values = new URLSearchParams('a=1').getAll('a');
assert.deepStrictEqual(new Map([[1, { values }]]), new Map([[1, { values: ['1'] }]]));
console.log(isDeepStrictEqual(values, ['1']), isDeepStrictEqual(values, [1]), isDeepStrictEqual(values, { 0: '1' }));
console.log(
  Object(values) instanceof Object,
  values instanceof [].constructor,
  values instanceof class extends Array {},
);
writeSync(1, `${readFileSync(new URL('./_helpers.mjs', import.meta.url)).length}\n`);

const rejected = Promise.reject(new Error('late'));
process.on('unhandledRejection', () => console.log('unhandled'));
process.on('rejectionHandled', (promise) => console.log('handled', promise === rejected));
await sleep(1);
rejected.catch(() => {});

function caller() {
  const [{ functionName, scriptName } = {}] = util.getCallSites?.() ?? [];
  console.log(functionName, scriptName?.endsWith('/details.mjs'));
}
caller();

const limits = { headersTimeout: 500, requestTimeout: 600, connectionsCheckingInterval: 50 };
const server = http.createServer(limits, (request, response) => request.resume().on('end', () => response.end()));
const port = await listen(server);
const head = 'PUT / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n';
const requests = [
  ...[16_000, 17_000].map((size) => `${head}X: ${'a'.repeat(size)}\r\n\r\n`),
  ...[head, `${head}Content-Length: 2\r\n\r\n1`],
];
const answers = requests.map((request) => {
  const socket = net.connect(port, LOOPBACK);
  socket.write(request);
  return text(socket);
});
for (const answer of await Promise.all(answers)) console.log(answer.split('\r')[0]);
server.close();

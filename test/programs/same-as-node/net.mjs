import dns from 'node:dns/promises';
import { once } from 'node:events';
import net from 'node:net';
import { attempt, describeError, events, LOOPBACK, listen } from './_helpers.mjs';

const ALL = 'connect ready data end finish timeout error';

async function talk(title, serve, call, options = {}) {
  const server = net.createServer(options);
  const served = new Promise((resolve) =>
    server.on('connection', (socket) => {
      resolve(events(socket, ALL));
      serve(socket);
    }),
  );
  const client = net.connect(await listen(server), LOOPBACK);
  const called = events(client, ALL);
  call(client);
  console.log(`${title}\n  client: ${await called}\n  server: ${await served}`);
  await once(server.close(), 'close');
}

const echo = (socket) => socket.pipe(socket);
const afterData = (act) => (socket) => socket.once('data', () => act(socket));
const hello = (socket) => socket.write('hello');

await talk('echo', echo, (socket) => socket.on('data', () => socket.end()).write('hello'));
await talk(
  'the server ends',
  (socket) => socket.end('bye'),
  () => {},
);
await talk(
  'the server destroys',
  afterData((socket) => socket.destroy()),
  hello,
);
await talk(
  'the server resets',
  afterData((socket) => socket.resetAndDestroy()),
  hello,
);
await talk(
  'destroy with an error',
  afterData((socket) => socket.destroy(new TypeError('own'))),
  hello,
);
await talk(
  'timeout',
  () => {},
  (socket) => socket.on('connect', () => socket.setTimeout(20, () => socket.end())),
);
await talk(
  'half-open',
  (socket) => socket.on('end', () => setTimeout(() => socket.end('late'), 20)),
  (socket) => socket.end('question'),
  { allowHalfOpen: true },
);
await talk(
  'write after end',
  () => {},
  (socket) => socket.on('connect', () => socket.end().write('more')),
);

const server = net.createServer(echo);
const port = await listen(server);
await attempt('second listener', () => once(net.createServer().listen(port, LOOPBACK), 'listening'));
await attempt('listen twice', () => server.listen(0, LOOPBACK));
await attempt('bad port', () => net.connect(70_000, LOOPBACK));

const large = net.connect({ port, host: LOOPBACK });
console.log(large.readyState, large.connecting, large.pending);
await once(large, 'connect');
console.log(large.readyState, large.remoteAddress, large.remotePort === port, large.localAddress, large.remoteFamily);
let bytes = 0;
let largest = 0;
for await (const chunk of large.end(Buffer.alloc(300_000))) {
  bytes += chunk.length;
  largest = Math.max(largest, chunk.length);
}
console.log(bytes, large.bytesWritten, largest < bytes, large.readyState);

await once(server.close(), 'close');
console.log(
  server.listening,
  server.address(),
  await new Promise((resolve) => server.close((error) => resolve(error.code))),
);
const refused = new net.Socket();
refused.on('error', (error) => console.log(error.message.replace(port, 'PORT'), error.address));
for (const time of ['first', 'second']) {
  const seen = events(refused, 'connect error');
  refused.connect(port, LOOPBACK).write('lost', (error) => console.log('write:', describeError(error)));
  console.log(time, await seen);
  refused.removeAllListeners();
}
console.log(
  await dns.lookup('localhost', { family: 4 }),
  await dns.lookup(LOOPBACK, { all: true }),
  net.isIP(LOOPBACK),
);

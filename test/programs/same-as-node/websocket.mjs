import { once } from 'node:events';
import http from 'node:http';
import { WebSocket, WebSocketServer } from 'ws';
import { attempt, LOOPBACK, listen } from './_helpers.mjs';

const server = http.createServer();
const sockets = new WebSocketServer({ server, path: '/echo' });
sockets.on('connection', (socket) => {
  socket.send('welcome');
  socket.on('message', (data, binary) => (String(data) === 'die' ? socket.terminate() : socket.send(data, { binary })));
});
const url = `ws://${LOOPBACK}:${await listen(server)}`;

async function open(path) {
  const socket = new WebSocket(url + path);
  console.log(String((await once(socket, 'message'))[0]));
  return socket;
}

const socket = await open('/echo');
for (const data of ['text', Buffer.alloc(200_000, 1)]) {
  socket.send(data);
  const [echo, isBinary] = await once(socket, 'message');
  console.log(echo.equals(Buffer.from(data)), isBinary);
}
socket.ping('ping');
console.log(String((await once(socket, 'pong'))[0]));
socket.close(4000, 'done');
console.log((await once(socket, 'close')).map(String));

const doomed = await open('/echo');
doomed.send('die');
console.log((await once(doomed, 'close'))[0]);
await open('/other').catch((error) => console.log(error.message));
await once(server.close(), 'close');
await attempt('refused', () => open('/echo'));

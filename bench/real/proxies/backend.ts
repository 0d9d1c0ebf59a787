/**
 * A web server for the experiments: `node backend.js PORT SLOTS BACKLOG`. A request sleeps for 50 to 150 ms in one of the slots, even
 * if its client has left. `/health` is answered at once. SIGTERM closes the port and lets the requests finish.
 *
 * It listens only when it is told to, so that a restart takes no time to load Node.js.
 */
import { createServer, type Socket } from 'node:net';

export type BackendCommand = { readonly do: 'listen' } | { readonly do: 'slow'; readonly factor: number };

const [port, slots, backlog] = process.argv.slice(2).map(Number);
const RESPONSE = 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok';

const queue: Socket[] = [];
let busy = 0;
let factor = 1;

function serveNext(): void {
  while (busy < slots && queue.length > 0) {
    const socket = queue.shift()!;
    busy++;
    setTimeout(
      () => {
        busy--;
        socket.end(RESPONSE);
        serveNext();
      },
      (50 + 100 * Math.random()) * factor,
    );
  }
}

const server = createServer((socket) => {
  socket.on('error', () => {});
  socket.once('data', (head) => {
    if (head.includes('/health')) socket.end(RESPONSE);
    else queue.push(socket);
    serveNext();
  });
});

process.on('message', (command: BackendCommand) => {
  if (command.do === 'slow') factor = command.factor;
  else server.listen({ host: '127.0.0.1', port, backlog }, () => process.send?.('listening'));
});
process.once('SIGTERM', () => server.close(() => process.exit()));
process.once('disconnect', () => process.exit());
process.send?.('loaded');

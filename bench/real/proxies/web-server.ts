/** A web server for the experiments. A request sleeps for 50 to 150 ms in one of the slots, even if its client has left. */
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';

const RESPONSE = 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok';

export class WebServer {
  /** Multiplies the time of the requests that begin from now on. */
  slowdown = 1;
  private freeSlots: number;
  private readonly queue: Socket[] = [];
  private readonly server = createServer((socket) => {
    socket.on('error', () => {});
    socket.once('data', (head) => {
      if (head.includes('/health')) socket.end(RESPONSE);
      else this.queue.push(socket);
      this.serveNext();
    });
  });

  constructor(slots: number) {
    this.freeSlots = slots;
  }

  listen(port: number, backlog?: number): Promise<unknown> {
    return once(this.server.listen({ host: '127.0.0.1', port, backlog }), 'listening');
  }

  /** Closes the port at once, and resolves when the requests in flight have ended. */
  close(): Promise<unknown> {
    return new Promise((resolve) => this.server.close(resolve));
  }

  private serveNext(): void {
    while (this.freeSlots > 0 && this.queue.length > 0) {
      const socket = this.queue.shift()!;
      const respond = (): void => {
        this.freeSlots++;
        socket.end(RESPONSE);
        this.serveNext();
      };
      this.freeSlots--;
      setTimeout(respond, (50 + 100 * Math.random()) * this.slowdown);
    }
  }
}

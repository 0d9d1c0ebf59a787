/** Just enough of the Redis and PostgreSQL protocols to send a command and read its reply. */
import { connect, type Socket } from 'node:net';
import { HOST, type Sandbox } from '../processes.ts';

export interface Protocol {
  /** Sent first on a new connection, and answered like a command. */
  readonly greeting?: Buffer;
  encode(command: string): Buffer;
  /** The values of a complete reply, or its error. Undefined while bytes are missing. */
  decode(bytes: Buffer): string[] | Error | undefined;
}

/** Inline commands, and replies that are scalars or flat arrays. */
export const REDIS: Protocol = {
  encode: (command) => Buffer.from(`${command}\r\n`),
  decode(bytes) {
    const text = bytes.toString('latin1');
    const values: string[] = [];
    for (let at = 0, missing = 1; missing > 0; missing--) {
      const end = text.indexOf('\r\n', at);
      if (end < 0) return undefined;
      const [type, rest] = [text[at], text.slice(at + 1, end)];
      at = end + 2;
      if (type === '-') return new Error(rest);
      if (type === '*') missing += Math.max(0, Number(rest));
      else if (type !== '$') values.push(rest);
      else if (rest !== '-1') {
        values.push(text.slice(at, at + Number(rest)));
        at += Number(rest) + 2;
        if (at > text.length) return undefined;
      }
    }
    return values;
  },
};

function framed(type: string, body: string): Buffer {
  const length = Buffer.alloc(4);
  length.writeInt32BE(4 + body.length);
  return Buffer.concat([Buffer.from(type), length, Buffer.from(body, 'latin1')]);
}

/** Simple queries with one column, under `trust` authentication. */
export const POSTGRES: Protocol = {
  greeting: framed('', '\0\x03\0\0user\0postgres\0\0'),
  encode: (command) => framed('Q', `${command}\0`),
  decode(bytes) {
    const values: string[] = [];
    let error: Error | undefined;
    for (let at = 0; at + 5 <= bytes.length; ) {
      const [type, end] = [String.fromCharCode(bytes[at]), at + 1 + bytes.readInt32BE(at + 1)];
      if (end > bytes.length) break;
      if (type === 'D') values.push(bytes.toString('latin1', at + 11, end));
      if (type === 'E') error = new Error(bytes.toString('latin1', at + 5, end));
      if (type === 'Z') return error ?? values;
      at = end;
    }
    return undefined;
  },
};

export type Ask = (command: string, timeoutMs?: number) => Promise<string[]>;

function exchange(socket: Socket, protocol: Protocol, request: Buffer): Promise<string[] | Error> {
  return new Promise((resolve, reject) => {
    let bytes = Buffer.alloc(0);
    const closed = (): void => reject(new Error('connection closed'));
    const received = (chunk: Buffer): void => {
      bytes = Buffer.concat([bytes, chunk]);
      const reply = protocol.decode(bytes);
      if (reply === undefined) return;
      socket.off('data', received).off('close', closed);
      resolve(reply);
    };
    socket.on('data', received).once('close', closed).write(request);
  });
}

/** A pool of connections with one command at a time on each, so that a command that hangs holds up no other. */
export function poolOf(sandbox: Sandbox, protocol: Protocol, port: number): Ask {
  let idle: Socket[] = [];
  sandbox.onClose(() => idle.map((socket) => socket.destroy()));
  return async (command, timeoutMs = 1000) => {
    idle = idle.filter((socket) => socket.writable);
    const reused = idle.pop();
    const socket = reused ?? connect({ host: HOST, port, noDelay: true }).on('error', () => {});
    const timer = setTimeout(() => socket.destroy(), timeoutMs);
    try {
      if (reused === undefined && protocol.greeting !== undefined) await exchange(socket, protocol, protocol.greeting);
      const reply = await exchange(socket, protocol, protocol.encode(command));
      idle.push(socket);
      if (reply instanceof Error) throw reply;
      return reply;
    } finally {
      clearTimeout(timer);
    }
  };
}

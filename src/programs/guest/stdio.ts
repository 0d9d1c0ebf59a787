/** `process.stdin`, `stdout` and `stderr`. They behave like pipes. */
import { Readable, Writable } from 'node:stream';
import type { OutputStream } from '../system-calls.ts';
import { Handle } from './event-loop.ts';
import { host } from './host.ts';
import { input } from './input.ts';

function openOutput(name: OutputStream, fd: number): Writable {
  const stream = new Writable({
    decodeStrings: false,
    write(chunk: string | Buffer, _encoding, done) {
      host.write(name, chunk.toString());
      done();
    },
  });
  return Object.assign(stream, { fd });
}

function openInput(): Readable {
  const handle = new Handle();
  let isOpen = true;
  const stream = new Readable({ read: () => handle.setActive(isOpen) });
  stream.on('pause', () => handle.setActive(false));
  stream.on('resume', () => handle.setActive(isOpen));
  stream.on('close', () => handle.setActive(false));
  input.deliver = (text) => {
    if (!isOpen) return;
    if (text === null) {
      isOpen = false;
      handle.setActive(false);
    }
    stream.push(text);
  };
  for (const text of input.early.splice(0)) input.deliver(text);
  return Object.assign(stream, { fd: 0, ref: () => handle.ref(), unref: () => handle.unref() });
}

export const stdin = openInput();
export const stdout = openOutput('stdout', 1);
export const stderr = openOutput('stderr', 2);

import { once } from 'node:events';

export const LOOPBACK = '127.0.0.1';

/** Listens on a free port of the loopback interface. */
export async function listen(server) {
  await once(server.listen(0, LOOPBACK), 'listening');
  return server.address().port;
}

export const describeError = ({ name, code, syscall, errno }) => [name, code, syscall, errno].filter(Boolean).join(' ');

/** Resolves to the events of one emitter up to its `close`. The order between two emitters depends on the kernel's timing. */
export function events(emitter, names) {
  const seen = [];
  for (const name of names.split(' ')) {
    emitter.on(name, (value) => {
      if (name === 'data' && seen.at(-1)?.startsWith('data')) seen[seen.length - 1] += value;
      else seen.push(name === 'data' ? `data ${value}` : name === 'error' ? describeError(value) : name);
    });
  }
  return new Promise((resolve) => emitter.on('close', (how) => resolve([...seen, `close ${how ?? ''}`].join(', '))));
}

export async function attempt(title, work) {
  try {
    console.log(title, await work());
  } catch (error) {
    console.log(title, describeError(error), error instanceof Error);
  }
}

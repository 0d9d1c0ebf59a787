import type { EventEmitter } from 'node:events';

/**
 * Listens to the messages of a worker or a child process. Under `node --watch`, Node reports each loaded module through the same port or
 * channel, as `{ 'watch:import': […] }` or `{ 'watch:require': […] }`. The listener does not get those.
 */
export function onOwnMessage<Message>(sender: EventEmitter, listener: (message: Message) => void): void {
  sender.on('message', (message: Message) => {
    if (!isWatchReport(message)) listener(message);
  });
}

const isWatchReport = (message: unknown): boolean =>
  typeof message === 'object' && message !== null && ('watch:import' in message || 'watch:require' in message);

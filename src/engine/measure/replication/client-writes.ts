/** The writes that a store gets: from clients, and from the servers that call it. */
import type { ServerWriteObservation } from '../../kernel/observations/store-data.ts';
import type { Trace } from '../../kernel/trace.ts';

export type ObservedWrite = Omit<ServerWriteObservation, 'kind'>;

export function subscribeToWrites(trace: Pick<Trace, 'subscribe'>, watcher: (write: ObservedWrite) => void): void {
  trace.subscribe('operation', (operation) => operation.f !== 'read' && watcher(operation));
  trace.subscribe('server-write', watcher);
}

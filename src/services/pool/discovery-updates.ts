/**
 * How callers hear of changes in service discovery: at once, or through a control plane, which may be down or cut off from some.
 * These keep the list that they have, and hear of what has changed when it reaches them again.
 */
import type { ProcessId } from '../../algorithms/environment.ts';
import { SECOND } from '../../core/time.ts';
import type { Kernel } from '../../kernel/kernel.ts';

/** How often a caller that has lost the control plane tries to reach it again. An own value, the order of a reconnect back-off. */
const RECONNECT_INTERVAL = SECOND;

/** The control plane as a pool sees it. */
export interface UpdateChannel {
  /** Whether it runs: nothing is scaled without it. */
  works(): boolean;
  /** Whether it can tell this caller something now. */
  reaches(caller: ProcessId): boolean;
}

export interface DiscoveryUpdates {
  /** A caller that is started anew listens again: of one process, only the last to listen is told. */
  listen(caller: ProcessId, changed: (server: number) => void): void;
  tell(server: number): void;
}

/** `channel`: undefined where everybody hears at once. */
export function createDiscoveryUpdates(kernel: Kernel, channel: () => UpdateChannel | undefined): DiscoveryUpdates {
  const listeners = new Map<ProcessId, (server: number) => void>();
  /** By caller: the servers of which it has not heard. */
  const missed = new Map<ProcessId, Set<number>>();
  let isReconnecting = false;

  const reconnect = kernel.register(
    () => {
      isReconnecting = false;
      for (const [caller, servers] of [...missed]) {
        if (channel()?.reaches(caller) === false) continue;
        missed.delete(caller);
        for (const server of servers) listeners.get(caller)?.(server);
      }
      scheduleReconnect();
    },
    { name: 'callers reconnect to service discovery' },
  );

  function scheduleReconnect(): void {
    if (isReconnecting || missed.size === 0) return;
    isReconnecting = true;
    kernel.after(RECONNECT_INTERVAL, reconnect);
  }

  return {
    listen(caller, changed) {
      listeners.set(caller, changed);
      missed.delete(caller);
    },
    tell(server) {
      const through = channel();
      for (const [caller, changed] of listeners) {
        if (through === undefined || through.reaches(caller)) changed(server);
        else missed.set(caller, (missed.get(caller) ?? new Set()).add(server));
      }
      scheduleReconnect();
    },
  };
}

/**
 * In a pool of thousands of servers, nothing that the end of a request touches is in a cache: its record at the server, the
 * next one in the queue, the call and its timer at the caller. Each leads to the next, so one request would wait for memory a
 * dozen times in a row. Here many take each of these steps together: see `Prefetch`.
 */
import type { Cluster, ComputingPrefetch } from '../../cluster/cluster.ts';
import { PREFETCH_BATCH } from '../../kernel/event-queue.ts';
import { callInSlot } from './caller/in-flight-calls.ts';
import { PoolCaller, timerOf } from './caller/pool-caller.ts';
import { PoolServer, type ServerParts } from './server.ts';

export function prefetchEnds(cluster: Cluster, parts: ServerParts): ComputingPrefetch {
  const { jobs } = parts;
  const servers: PoolServer[] = [];
  const callers: PoolCaller[] = [];
  const [ending, from, flights, timers] = Array.from({ length: 4 }, () => new Int32Array(PREFETCH_BATCH));

  return (processes, tokens, all) => {
    let count = 0;
    let sum = 0;
    for (let i = 0; i < all; i++) {
      const server = processes[i];
      if (!(server instanceof PoolServer) || server.parts !== parts) continue;
      servers[count] = server;
      ending[count++] = tokens[i];
    }
    for (let i = 0; i < count; i++) sum += jobs.next(ending[i]) + jobs.from(ending[i]) + servers[i].read();
    for (let i = 0; i < count; i++) sum += servers[i].prefetch();
    for (let i = 0; i < count; i++) sum += jobs.next(Math.max(servers[i].queue.first ?? 0, 0));
    let calls = 0;
    for (let i = 0; i < count; i++) {
      const slot = jobs.callerSlot(ending[i]);
      from[calls] = jobs.from(ending[i]);
      const caller = cluster.processAt(from[calls]);
      if (!(caller instanceof PoolCaller) || slot >= caller.flights.done.length) continue;
      if (callers[calls] !== caller) callers[calls] = caller;
      flights[calls] = callInSlot(slot);
      timers[calls++] = timerOf(callInSlot(slot));
    }
    for (let i = 0; i < calls; i++) sum += callers[i].flights.prefetch(flights[i]);
    for (let i = 0; i < calls; i++) sum += callers[i].prefetchServer(flights[i]);
    return sum + cluster.prefetchTimers(from, timers, calls);
  };
}

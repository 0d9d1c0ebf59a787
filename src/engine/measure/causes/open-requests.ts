/** Keeps the start of each in-flight request of clients without a timeout, so that one which never ends has a cause too. */
import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import { type Caller, INVOKED } from '../../kernel/observations/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import { isMeasured, type Period } from '../measured-requests.ts';
import type { ObservedClient } from '../observed-client.ts';

/** The requests that one caller made at one instant. */
export interface OpenRequests {
  readonly caller: Caller;
  readonly madeAt: Micros;
  readonly count: number;
}

/** The result lists them, oldest first. A run in which all clients have a timeout pays nothing. */
export function watchOpenRequests(
  trace: Trace,
  clients: readonly ObservedClient[],
  period: Period,
): () => OpenRequests[] {
  const untimed = new Set(clients.flatMap(({ name, waitsForEverOn }) => (waitsForEverOn ? name : [])));
  if (untimed.size === 0) return () => [];
  const open = new Map<Caller, Map<Micros, number>>();
  const bySubject = trace.operations.bySubject((caller) =>
    untimed.has(caller.client) ? getOrCreate(open, caller, () => new Map<Micros, number>()) : null,
  );
  trace.operations.take(({ count, subjects, changes, madeAt }) => {
    for (let i = 0; i < count; i++) {
      const counts = bySubject.get(subjects[i]);
      if (counts === null || !isMeasured(period, madeAt[i])) continue;
      const left = (counts.get(madeAt[i]) ?? 0) + (changes[i] === INVOKED ? 1 : -1);
      if (left === 0) counts.delete(madeAt[i]);
      else counts.set(madeAt[i], left);
    }
  });
  return () => {
    trace.operations.flush();
    const all = [...open].flatMap(([caller, counts]) =>
      [...counts].map(([madeAt, count]) => ({ caller, madeAt, count })),
    );
    return all.sort((a, b) => a.madeAt - b.madeAt);
  };
}

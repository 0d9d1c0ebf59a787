/**
 * Outlier ejection and circuit breakers are driven by requests, and run in cycles that are longer than a sample. While they are at
 * work, requests have to be simulated.
 */
import { MINUTE, type Micros, SECOND } from '../../../core/time.ts';
import type { PoolContext } from '../server-lifecycle.ts';

/** Without any other change, one ejection suggests another. After this long without one they count as too rare to matter. */
const RECURRENCE: Micros = 30 * MINUTE;
/** A server that returns is ejected again within about this time, if it still fails. */
const PROBATION: Micros = 10 * SECOND;

/** The returned function says whether ejections or breakers are at work in the pool. */
export function watchEjections({ trace, kernel, spec }: PoolContext): () => boolean {
  const { outlierEjection: ejection, circuitBreaker } = spec.routing;
  const ejectionTime =
    ejection === undefined
      ? 0
      : 'maxFails' in ejection
        ? ejection.failTimeout
        : Math.max(ejection.baseTime, ejection.maxTime);
  /** By caller and server: when it ends at the latest. A caller that crashes does not report the end. */
  const open = new Map<string, Micros>();
  let mayRecurUntil = Number.NEGATIVE_INFINITY;

  trace.subscribe('routing', ({ time, service, node, server, event }) => {
    if (service !== spec.name) return;
    if (event === 'ejected' || event === 'breaker-open') {
      open.set(
        `${node}/${server}`,
        time + PROBATION + (event === 'ejected' ? ejectionTime : (circuitBreaker?.open ?? 0)),
      );
      mayRecurUntil = time + RECURRENCE;
    } else if (event === 'returned' || event === 'breaker-closed') open.set(`${node}/${server}`, time + PROBATION);
  });
  const causeMayHaveEnded = (): void => {
    mayRecurUntil = Number.NEGATIVE_INFINITY;
  };
  trace.subscribe('fault', ({ phase }) => phase === 'end' && causeMayHaveEnded());
  trace.subscribe('suspicion', causeMayHaveEnded);
  trace.subscribe('release', ({ change }) => (change === 'done' || change === 'rolled-back') && causeMayHaveEnded());

  return () => {
    for (const [key, until] of open) if (until <= kernel.now) open.delete(key);
    return open.size > 0 || kernel.now < mayRecurUntil;
  };
}

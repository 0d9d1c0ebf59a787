/** Traces a failed request to the release whose bad version failed it, in the called pool or in any pool behind it. */
import { getOrCreate } from '../../core/get-or-create.ts';
import { MINUTE, type Micros } from '../../core/time.ts';
import type { DefectObservation } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { ObservedClient } from '../observed-client.ts';
import type { ObservedPool } from './watch-pools.ts';

export interface FailedRequest {
  readonly service: string;
  readonly client: string;
  readonly user: number;
  readonly reason: string | undefined;
  readonly invokedAt: Micros;
}

/**
 * To be asked when a request ends. Returns the name of the release as `plannedChanges` has it, or undefined if no release is to
 * blame. An error reply is blamed on a release if its version failed any request while this one was in flight. A timeout is blamed
 * only if the version failed a request of the same user: the caller then ran out of time while it retried.
 */
export type BlameRelease = (request: FailedRequest) => string | undefined;

/** By reason of the failure: how long before the request the bad version may have acted. A circuit breaker stays open for a while. */
const LOOK_BACK: ReadonlyMap<string | undefined, Micros> = new Map([
  ['failed', 0],
  ['retry-budget', 0],
  ['timeout', 0],
  ['breaker-open', MINUTE],
]);

/** The services that a pool needs to answer a request, directly or through other pools. */
export function dependenciesOf(pools: readonly ObservedPool[], service: string): string[] {
  const reached = new Set([service]);
  for (const name of reached) {
    const calls = pools.find((pool) => pool.name === name)?.calls ?? [];
    for (const { target, required } of calls) if (required) reached.add(target);
  }
  return [...reached].slice(1);
}

export function watchDefects(
  trace: Trace,
  pools: readonly ObservedPool[],
  clients: readonly ObservedClient[],
): BlameRelease {
  const byService = new Map<string, DefectObservation>();
  const bySession = new Map<number, DefectObservation>();
  const reached = new Map<string, readonly string[]>();
  // Sessions number the users of all clients in turn.
  const firstSessions = new Map<string, number>();
  let sessions = 0;
  for (const { name, users } of clients) {
    firstSessions.set(name, sessions);
    sessions += users;
  }
  trace.subscribe('defect', (defect) => {
    byService.set(defect.service, defect);
    bySession.set(defect.session, defect);
  });
  return ({ service, client, user, reason, invokedAt }) => {
    const lookBack = LOOK_BACK.get(reason);
    if (lookBack === undefined || byService.size === 0) return undefined;
    const own = bySession.get((firstSessions.get(client) ?? 0) + user);
    const services =
      reason === 'timeout' ? [] : getOrCreate(reached, service, () => [service, ...dependenciesOf(pools, service)]);
    const defect = [own, ...services.map((name) => byService.get(name))].find(
      (each) => each !== undefined && each.time >= invokedAt - lookBack,
    );
    return defect && `${defect.service}.release-${defect.release}`;
  };
}

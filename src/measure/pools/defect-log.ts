/**
 * Traces a failed request to a release: its bad version failed the request, in the called pool or in any pool behind it, or it left
 * the caller without a server.
 */
import { getOrCreate } from '../../core/get-or-create.ts';
import { MINUTE, type Micros } from '../../core/time.ts';
import type { DefectObservation } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { ObservedClient } from '../observed-client.ts';
import type { PoolConditions } from './pool-conditions.ts';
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
 * only if the version failed a request of the same user: the caller then ran out of time while it retried. A request that
 * found no server is blamed on the version that got servers ejected, or else on the release that has just replaced them.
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

/** A pool's ejections that have not ended, and the bad version that preceded the latest one. */
interface Ejections {
  open: number;
  defect: DefectObservation | undefined;
}

/** Envoy's default `max_ejection_time`. An older ejection was left open by a caller that has crashed. */
const LONGEST_EJECTION: Micros = 5 * MINUTE;

const nameOf = ({ service, release }: Pick<DefectObservation, 'service' | 'release'>): string =>
  `${service}.release-${release}`;

function blameMissingServer(
  { service, invokedAt }: FailedRequest,
  pool: PoolConditions | undefined,
  ejections: Ejections | undefined,
): string | undefined {
  const cause = pool?.conditions.at(-1)?.cause;
  if (pool === undefined || (cause !== undefined && cause !== 'release')) return undefined;
  const defect = ejections !== undefined && ejections.open > 0 ? ejections.defect : undefined;
  if (defect !== undefined && defect.time >= invokedAt - LONGEST_EJECTION) return nameOf(defect);
  return pool.planned(invokedAt) === 'release' ? nameOf({ service, release: pool.latestRelease() }) : undefined;
}

export function watchDefects(
  trace: Trace,
  pools: readonly ObservedPool[],
  clients: readonly ObservedClient[],
  conditionsOf: ReadonlyMap<string, PoolConditions>,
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
  const defectsBehind = (service: string): (DefectObservation | undefined)[] =>
    getOrCreate(reached, service, () => [service, ...dependenciesOf(pools, service)]).map((name) =>
      byService.get(name),
    );
  const ejected = new Map<string, Ejections>();
  trace.subscribe('routing', ({ time, service, event }) => {
    if (event !== 'ejected' && event !== 'returned') return;
    const ejections = getOrCreate(ejected, service, (): Ejections => ({ open: 0, defect: undefined }));
    ejections.open += event === 'ejected' ? 1 : -1;
    if (event === 'returned') return;
    ejections.defect = defectsBehind(service).find((each) => each !== undefined && each.time >= time - MINUTE);
  });
  return (request) => {
    const { service, client, user, reason, invokedAt } = request;
    if (reason === 'no-backend') return blameMissingServer(request, conditionsOf.get(service), ejected.get(service));
    const lookBack = LOOK_BACK.get(reason);
    if (lookBack === undefined || byService.size === 0) return undefined;
    const own = bySession.get((firstSessions.get(client) ?? 0) + user);
    const defect = [own, ...(reason === 'timeout' ? [] : defectsBehind(service))].find(
      (each) => each !== undefined && each.time >= invokedAt - lookBack,
    );
    return defect && nameOf(defect);
  };
}

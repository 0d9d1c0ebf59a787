/**
 * Causes of downtime that only pools have. A probe that a bad version failed, or that a planned change left without a ready server,
 * has a known cause. Downtime that neither conditions nor faults explain is charged to a called service that had trouble then, or
 * else to overload if requests queued or were answered too late.
 */
import { firstIndex } from '../../core/first-index.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import { MILLISECOND, type Micros } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { OUTCOMES } from '../../kernel/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { Stretch } from '../availability/by-time.ts';
import type { ProbePlace } from '../availability/probe-log.ts';
import type { Cause } from '../incidents/causes.ts';
import type { FaultLog } from '../incidents/fault-log.ts';
import type { LeadershipLog } from '../incidents/leadership.ts';
import { isMeasured, type Period } from '../measured-requests.ts';
import type { ObservedClient } from '../observed-client.ts';
import { type BlameRelease, dependenciesOf } from './defect-log.ts';
import type { PoolConditions } from './pool-conditions.ts';
import { createStretchLog, type StretchLog } from './stretch-log.ts';
import type { ObservedPool } from './watch-pools.ts';

/** Failed probes whose cause is known. */
export interface KnownStretch extends Stretch {
  readonly cause: Cause;
  /** The release that is to blame for them. */
  readonly release: string | undefined;
}

export interface PoolCauses {
  /** Disjoint and in order. */
  known(place: ProbePlace): readonly KnownStretch[];
  explain(place: ProbePlace, stretch: Stretch): Cause | undefined;
}

export interface PoolCausesOptions {
  readonly pools: readonly ObservedPool[];
  readonly clients: readonly ObservedClient[];
  readonly period: Period;
  readonly faults: FaultLog;
  readonly blame: BlameRelease;
  readonly conditionsOf: ReadonlyMap<string, PoolConditions>;
  /** Of stores and pools; a store has one entry for each shard. */
  readonly leaderships: readonly { readonly name: string; readonly leadership: LeadershipLog }[];
}

/** A request that waits this long in a queue is a sign of overload. CoDel's default interval. */
const LONG_WAIT: Micros = 100 * MILLISECOND;
const SHED = [OUTCOMES.indexOf('dropped'), OUTCOMES.indexOf('expired')];

/** By pool: when it held requests that waited long, were shed or were answered too late. */
function watchCongestion(trace: Trace): ReadonlyMap<string, StretchLog> {
  const logs = new Map<string, StretchLog>();
  const logOf = trace.attempts.bySubject((service) => getOrCreate(logs, service, createStretchLog));
  trace.attempts.take(({ count, subjects, outcomes, late, waits, arrivedAt, times }) => {
    for (let i = 0; i < count; i++) {
      if (late[i] === 0 && waits[i] < LONG_WAIT && !SHED.includes(outcomes[i])) continue;
      logOf.get(subjects[i]).add(arrivedAt[i], times[i]);
    }
  });
  return logs;
}

function watchFailedProbes(trace: Trace, { clients, period, blame, conditionsOf }: PoolCausesOptions) {
  const known = new Map<NodeId, KnownStretch[]>();
  /** By client machine and reason. */
  const failures = new Map<string, StretchLog>();
  trace.subscribe('operation', ({ type, probe, client, user, service, node, reason, invokedAt: start, time }) => {
    const pool = probe && type !== 'invoke' && type !== 'ok' ? conditionsOf.get(service) : undefined;
    if (pool === undefined || !isMeasured(period, start)) return;
    getOrCreate(failures, `${node} ${reason}`, createStretchLog).add(start, time);
    const release = blame({ service, client, user, reason, invokedAt: start });
    const isUnready =
      (reason === 'not-ready' || reason === 'no-backend') && pool.conditions.at(-1)?.cause === undefined;
    const cause = release === undefined ? isUnready && pool.planned(time) : 'release';
    if (!cause) return;
    const end = Math.min(period.end, start + (clients.find(({ name }) => name === client)?.probe?.every ?? 0));
    const stretches = getOrCreate(known, node, (): KnownStretch[] => []);
    const last = stretches.at(-1);
    if (last?.end === start && last.cause === cause && last.release === release) {
      stretches[stretches.length - 1] = { ...last, end };
    } else stretches.push({ start, end, cause, release });
  });
  return { known, failures };
}

export function watchPoolCauses(trace: Trace, options: PoolCausesOptions): PoolCauses {
  const { pools, faults, leaderships } = options;
  const congestion = watchCongestion(trace);
  const { known, failures } = watchFailedProbes(trace, options);

  function hadTrouble(service: string, stretch: Stretch): boolean {
    if (congestion.get(service)?.overlaps(stretch) === true) return true;
    return leaderships.some(({ name, leadership: { conditions, voters } }) => {
      if (name !== service) return false;
      const from = Math.max(0, firstIndex(conditions, ({ time }) => time > stretch.start) - 1);
      const upTo = firstIndex(conditions, ({ time }) => time > stretch.end);
      const wasBlocked = conditions.slice(from, upTo).some(({ cause }) => cause !== undefined);
      return wasBlocked || faults.degradation(stretch.start, stretch.end, voters) !== undefined;
    });
  }

  return {
    known: ({ node }) => known.get(node)?.sort((a, b) => a.start - b.start) ?? [],
    explain({ service, node, timeout }, { start, end }) {
      trace.attempts.flush();
      const stretch = { start, end: end + timeout };
      const failedAs = (reason: string): boolean => failures.get(`${node} ${reason}`)?.overlaps(stretch) === true;
      if (failedAs('failed') || dependenciesOf(pools, service).some((name) => hadTrouble(name, stretch))) {
        return 'dependency';
      }
      if (congestion.get(service)?.overlaps(stretch) === true) return 'overload';
      return failedAs('not-ready') || failedAs('disconnected') ? 'replica down' : undefined;
    },
  };
}

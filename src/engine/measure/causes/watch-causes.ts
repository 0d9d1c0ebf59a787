/** Gives every failed request and every failed probe of a run a service, a cause and a fault source. */

import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import { SECOND, toSeconds } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { CallFailure } from '../../kernel/observations/call-failure.ts';
import { isCall } from '../../kernel/observations/call-name.ts';
import { isAnsweredOutcome } from '../../kernel/observations/is-answered.ts';
import { ANSWERED, type Caller } from '../../kernel/observations/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { Stretch } from '../availability/by-time.ts';
import { isMeasured, type Period, UNANSWERED } from '../measured-requests.ts';
import { countsProbes, type ObservedClient } from '../observed-client.ts';
import type { LossBurst } from '../overview/overview-result.ts';
import type { RunResult } from '../result.ts';
import type { FailureAttribution } from './attribute-failure.ts';
import { type Attribution, attributionKey, type LostRequestCount, NO_SOURCE } from './attribution.ts';
import type { FaultSource } from './fault-sources.ts';
import type { Loss } from './indirect-sources.ts';
import { isPrimary, reachOf } from './indirect-sources.ts';
import type { Blame } from './inquiry.ts';
import { type OpenRequests, watchOpenRequests } from './open-requests.ts';
import { StandingLosses } from './standing-losses.ts';

/** Failed probes that have the same blame. */
export interface BlamedStretch extends Stretch, Blame {}

/** See `indirectSources`. */
export type TraceLosses = (losses: readonly Loss[]) => ReadonlyMap<Loss, FaultSource>;

export interface CauseWatch {
  /** The failed probes from one machine, disjoint and in order. Probes of stores are left to `incidents/attribute-outage.ts`. */
  probesFrom(machine: NodeId): readonly BlamedStretch[];
  /** The same for the probes of a store that keep to their replicas, as far as a source explains them. */
  keptProbesFrom(machine: NodeId): readonly BlamedStretch[];
  /** `watcher` is told of each lost request that counts. One at most. */
  onLost(watcher: (blame: Blame, madeAt: Micros, count: number) => void): void;
  /** To be called once, at the end. The counts add up to `errors`. */
  finish(errors: NonNullable<RunResult['errorsByService']>): LostRequestCount[];
  /** After `finish`: the same requests with their times. */
  losses(): LossBurst[];
}

export const attributionOf = ({ service, cause, source }: Blame): Attribution => ({
  service,
  cause,
  ...(source === undefined ? NO_SOURCE : { source: source.description, sourceKind: source.kind }),
});

const isSameBlame = (a: Blame, b: Blame): boolean =>
  a.service === b.service && a.cause === b.cause && a.source?.description === b.source?.description;

/** The same failure at another time. The sample of an extrapolated failure may come from an earlier occurrence of its regime. */
const movedBy = (failure: CallFailure, shift: Micros): CallFailure => ({
  ...failure,
  since: failure.since + shift,
  until: failure.until + shift,
  suspect: failure.suspect && movedBy(failure.suspect, shift),
  followedBy: failure.followedBy && movedBy(failure.followedBy, shift),
  blockedBy: failure.blockedBy && { ...failure.blockedBy, call: movedBy(failure.blockedBy.call, shift) },
  divertedBy: failure.divertedBy && movedBy(failure.divertedBy, shift),
});

type FailedOperation = (caller: Caller, since: Micros, until: Micros, reason?: string, failure?: CallFailure) => void;

/** Where operations are published one by one anyway, each failure is attributed at once. That is so in every run with a store. */
function watchFailedOperations(trace: Trace, failed: FailedOperation): void {
  if (trace.operations.recorded) {
    trace.subscribe('operation', (operation) => {
      if (operation.type === 'invoke' || isAnsweredOutcome(operation)) return;
      failed(operation, operation.invokedAt, operation.time, operation.reason, operation.failure);
    });
    return;
  }
  const callers = trace.operations.bySubject((caller) => caller);
  trace.operations.take(({ count, subjects, changes, madeAt, times, reasons, failures }) => {
    for (let i = 0; i < count; i++) {
      if (changes[i] > ANSWERED) failed(callers.get(subjects[i]), madeAt[i], times[i], reasons[i], failures[i]);
    }
  });
}

function countByAttribution(losses: readonly Loss[], sources: ReadonlyMap<Loss, FaultSource>): LostRequestCount[] {
  const counts = new Map<string, Attribution & { count: number }>();
  for (const loss of losses) {
    const attributed = attributionOf({ ...loss, source: sources.get(loss) ?? loss.source });
    getOrCreate(counts, attributionKey(attributed), () => ({ ...attributed, count: 0 })).count += loss.count;
  }
  return [...counts.values()].sort((a, b) => b.count - a.count);
}

/** Untraced losses are merged only if they began this close together, so that few before a fault are merged with those after it. */
const RESOLUTION: Micros = SECOND;
/** A log with this many entries merges all further losses of the same blame. */
const ENTRIES_MAX = 100_000;

type Part = { readonly start: Micros; end: Micros; count: number };
/** `parts`: the same losses, divided wherever they paused. */
type Entry = Omit<Loss, 'end' | 'count'> & Part & { readonly parts: Part[] };

/** The lost requests of a run, kept with their times until the end of the run, when their indirect sources are known. */
class LossLog {
  private readonly entries: Entry[] = [];
  private readonly latest = new Map<string, Entry>();
  private pauses = 0;

  get losses(): readonly Entry[] {
    return this.entries;
  }

  add(blame: Blame, start: Micros, end: Micros, count: number): void {
    const { service, cause, source } = blame;
    const key = `${service}\n${cause}\n${source?.kind}\n${source?.description}`;
    const last = this.latest.get(key);
    if (last !== undefined && (this.entries.length >= ENTRIES_MAX || continues(last, start))) {
      if (start - last.end > RESOLUTION && this.pauses++ < ENTRIES_MAX) last.parts.push({ start, end, count: 0 });
      for (const span of [last, last.parts[last.parts.length - 1]]) {
        span.end = Math.max(span.end, end);
        span.count += count;
      }
      return;
    }
    const entry = { service, cause, source, start, end, count, parts: [{ start, end, count }] };
    this.entries.push(entry);
    this.latest.set(key, entry);
  }
}

const continues = (last: Loss, start: Micros): boolean =>
  isPrimary(last.source) ? start - last.end <= reachOf(last.cause) : Math.abs(start - last.start) < RESOLUTION;

/** Whether the evidence of a failed probe says more than the health of its service. */
const isExplained = ({ f }: Caller, { keepsReplicas }: CallFailure, { source }: Blame): boolean =>
  isCall(f) || (keepsReplicas === true && source !== undefined);

/** A request that never ends was most likely lost this soon after it was made. */
const LOST_WITHIN: Micros = 5 * SECOND;

/**
 * The request has left no evidence, so the first of `services` that had a fault at its start is blamed. Without one, it has met a later
 * fault, as a request in a long queue does.
 */
function blameOfOpen(
  attribution: FailureAttribution,
  { caller, madeAt }: OpenRequests,
  services: readonly string[],
  { end }: Period,
): Blame {
  const blameOn = (service: string, until: Micros): Blame =>
    attribution.attribute({ service, symptom: 'no-answer', caller: caller.node, since: madeAt, until, timedOut: true });
  for (const until of [Math.min(madeAt + LOST_WITHIN, end), end]) {
    for (const service of [caller.service, ...services.slice(1)]) {
      const blame = blameOn(service, until);
      if (blame.source !== undefined) return blame;
    }
  }
  return blameOn(caller.service, end);
}

/** To be called after the health logs have subscribed to the trace. */
export function watchCauses(
  trace: Trace,
  attribution: FailureAttribution,
  clients: readonly ObservedClient[],
  period: Period,
  traceLosses: TraceLosses,
): CauseWatch {
  const probesToo = countsProbes(clients);
  const intervals = new Map(clients.map(({ name, probe }) => [name, probe?.every ?? 0]));
  const probes = new Map<NodeId, BlamedStretch[]>();
  const keptProbes = new Map<NodeId, BlamedStretch[]>();
  const lost = new LossLog();
  let traced: ReturnType<TraceLosses> = new Map();
  const standing = new StandingLosses();
  const openRequests = watchOpenRequests(trace, clients, period);
  let watcher: Parameters<CauseWatch['onLost']>[0] | undefined;

  const addProbe = ({ node, client, f }: Caller, start: Micros, blame: Blame): void => {
    const end = Math.min(period.end, start + (intervals.get(client) ?? 0));
    const stretches = getOrCreate(isCall(f) ? probes : keptProbes, node, (): BlamedStretch[] => []);
    const last = stretches.at(-1);
    if (last?.end === start && isSameBlame(last, blame)) stretches[stretches.length - 1] = { ...last, end };
    else stretches.push({ ...blame, start, end });
  };

  watchFailedOperations(trace, (caller, since, until, reason, failure) => {
    const { service, node, probe } = caller;
    const timedOut = reason === 'timeout';
    const evidence = failure ?? { service, symptom: 'no-answer', caller: node, since, until, timedOut, reason };
    // Failures in the warm-up can begin an episode of saturation, so they are attributed too.
    const blame = standing.discount(caller.client, until, attribution.attribute(evidence));
    if (!isMeasured(period, since)) return;
    if (probe && isExplained(caller, evidence, blame)) addProbe(caller, since, blame);
    if (probe && !probesToo) return;
    lost.add(blame, since, until, 1);
    watcher?.(blame, since, 1);
  });
  trace.subscribe('extrapolation', ({ from, time, requests, carriedSince }) => {
    if (carriedSince !== undefined) attribution.extendSaturation(from, time);
    for (const { caller, failures } of requests) {
      const { service, node, probe } = caller;
      const ticks: { readonly tick: Micros; readonly blame: Blame }[] = [];
      for (const { reason, failure, count, ticks: failed = [] } of failures) {
        const timedOut = reason === 'timeout';
        const sampled = failure ?? {
          service,
          symptom: 'no-answer',
          caller: node,
          since: 0,
          until: 0,
          timedOut,
          reason,
        };
        // The change that has ended the segment must not get the blame.
        const evidence = movedBy(sampled, Math.min(from - sampled.since, time - 1 - sampled.until));
        const blame = attribution.attribute(evidence);
        if (isExplained(caller, evidence, blame)) for (const tick of failed) ticks.push({ tick, blame });
        if (probe && !probesToo) continue;
        lost.add(blame, from, time - 1, count);
        watcher?.(blame, from, count);
      }
      for (const { tick, blame } of ticks.sort((a, b) => a.tick - b.tick)) addProbe(caller, tick, blame);
    }
  });

  return {
    probesFrom: (machine) => probes.get(machine)?.sort((a, b) => a.start - b.start) ?? [],
    keptProbesFrom: (machine) => keptProbes.get(machine)?.sort((a, b) => a.start - b.start) ?? [],
    onLost(next) {
      watcher = next;
    },
    finish(errors) {
      trace.operations.flush();
      const blamed = new Map<string, number>();
      for (const open of openRequests()) {
        const path = clients.find(({ name }) => name === open.caller.client)?.waitsForEverOn ?? [];
        const blame = blameOfOpen(attribution, open, path, period);
        lost.add(blame, open.madeAt, period.end, open.count);
        watcher?.(blame, open.madeAt, open.count);
        blamed.set(open.caller.service, (blamed.get(open.caller.service) ?? 0) + open.count);
      }
      for (const [service, { [UNANSWERED]: all = 0 }] of Object.entries(errors)) {
        const count = all - (blamed.get(service) ?? 0);
        const failure = { service, symptom: 'no-answer', caller: -1, since: period.end, until: period.end } as const;
        if (count > 0) lost.add(attribution.attribute(failure), period.end, period.end, count);
      }
      traced = traceLosses(lost.losses);
      return countByAttribution(lost.losses, traced);
    },
    losses: () =>
      lost.losses.flatMap((loss) => {
        const { service, cause, source, sourceKind } = attributionOf({
          ...loss,
          source: traced.get(loss) ?? loss.source,
        });
        return loss.parts.map(({ start, end, count }) => ({
          service,
          cause,
          ...(sourceKind !== NO_SOURCE.sourceKind && { source, sourceKind }),
          startSeconds: toSeconds(start),
          endSeconds: toSeconds(Math.min(end, period.end)),
          count,
        }));
      }),
  };
}

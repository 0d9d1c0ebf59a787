/**
 * Watches the groups of workers of a run: who acts as the leader, and what became of the leaders' writes.
 *
 * A worker acts while it believes that it leads and its machine runs. One that is paused does nothing, and goes on unaware.
 * A write is *stale* if it takes effect after one of a later leader, which it overwrites.
 */

import type { ProcessId } from '../../../algorithms/environment.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import { createHistogram } from '../../../core/statistics/histogram.ts';
import { createTimeWeightedMean } from '../../../core/statistics/time-weighted-mean.ts';
import { type Micros, toSeconds } from '../../../core/time.ts';
import type { NodeId, ProtocolObservation } from '../../../engine/kernel/observation.ts';
import type { ProcessObservation } from '../../../engine/kernel/observations/process-state.ts';
import type { Trace } from '../../../engine/kernel/trace.ts';
import { coarsen } from '../../../engine/measure/coarsen.ts';
import { isMeasured, type Period } from '../../../engine/measure/measured-requests.ts';
import type { StorageWriteObservation } from '../observations.ts';
import type { LeaderSpan, RunElection } from './election-metrics.ts';

export interface ObservedGroup {
  readonly name: string;
  /** One worker on each. */
  readonly nodes: readonly NodeId[];
  /** The mean time between two writes of the leader. Absent: writes in skipped time are not counted. */
  readonly writeInterval?: Micros;
}

export interface ElectionOptions {
  readonly groups: readonly ObservedGroup[];
  /** The names of the machines, by node id. */
  readonly names: readonly string[];
  readonly period: Period;
  /** Whether to keep a timeline of the leaders. */
  readonly timeline: boolean;
  /** The simulated time that has been skipped so far. One worker leads throughout it. */
  skipped?(): Micros;
}

/** Each; what is drawn. */
const LIMIT = 500;

/** The answer is to be called once, at the end of the period: by name. */
export function watchElections(trace: Trace, options: ElectionOptions): () => Record<string, RunElection> {
  const logs = new Map(options.groups.map((group) => [group.name, createElectionLog(group, options)]));
  if (logs.size > 0) {
    trace.subscribe('process', (observation) => logs.get(observation.service)?.process(observation));
    trace.subscribe('protocol', (observation) => logs.get(observation.service)?.role(observation));
    trace.subscribe('storage-write', (observation) => logs.get(observation.service)?.write(observation));
  }
  return () => Object.fromEntries([...logs].map(([name, log]) => [name, log.finish()]));
}

interface Worker {
  /** Undefined while it does not believe that it leads. */
  token: number | undefined;
  state: 'running' | 'paused' | 'down';
  since: Micros;
  /** What became of its last write, unless that simply took effect. */
  lastEffect?: 'refusedWrites' | 'staleWrites';
}

function createElectionLog(
  { nodes, writeInterval = Number.POSITIVE_INFINITY }: ObservedGroup,
  { names, period, timeline, skipped }: ElectionOptions,
) {
  const { start, end } = period;
  const workers = new Map<NodeId, Worker>(
    nodes.map((node) => [node, { token: undefined, state: 'running', since: start }]),
  );
  const spans: LeaderSpan[] = [];
  const writes: NonNullable<RunElection['timeline']>['writes'][number][] = [];
  const leaderless = createTimeWeightedMean(start, 1);
  const twoLeaders = createTimeWeightedMean(start, 0);
  const takeover = createHistogram();
  const counts = { elections: 0, writes: 0, refusedWrites: 0, staleWrites: 0 };
  /**
   * When the machine of the last acting leader went down. Undefined while a leader acts, or if none does for another
   * reason.
   */
  let crashedAt: Micros | undefined;
  /** The token of the last election. A leader that had only stopped for a while does not count as newly elected. */
  let elected: number | undefined;
  /** The greatest token among the writes that took effect, and its process. */
  let latest: { readonly token: number; readonly process: ProcessId } | undefined;

  let skippedWrites = 0;
  /** The writes of skipped time end like the last simulated write of the acting leader. */
  const countSkippedWrites = (): void => {
    const count = Math.round((skipped?.() ?? 0) / writeInterval) - skippedWrites;
    if (count === 0) return;
    const lastEffect = [...workers.values()].find(acts)?.lastEffect;
    skippedWrites += count;
    counts.writes += count;
    if (lastEffect !== undefined) counts[lastEffect] += count;
  };

  const acts = ({ state, token }: Worker): boolean => state === 'running' && token !== undefined;
  const acting = (): number => [...workers.values()].filter(acts).length;

  function change(node: NodeId, time: Micros, next: Partial<Worker>): void {
    const worker = workers.get(node);
    if (worker === undefined) return;
    countSkippedWrites();
    const { state, token, since } = worker;
    if (timeline && time > since) {
      const span = { startSeconds: toSeconds(since), endSeconds: toSeconds(time) };
      const shown = state === 'running' ? (token === undefined ? 'waits' : 'leads') : state;
      spans.push({ node: names[node] ?? `node ${node}`, state: shown, ...span });
    }
    Object.assign(worker, next);
    worker.since = Math.max(start, time);
    const count = acting();
    leaderless.set(Math.max(start, time), count === 0 ? 1 : 0);
    twoLeaders.set(Math.max(start, time), count > 1 ? 1 : 0);
  }

  return {
    process({ time, node, state }: ProcessObservation): void {
      const worker = workers.get(node);
      if (worker === undefined) return;
      if (state === 'running' || state === 'paused') change(node, time, { state });
      else {
        const led = acts(worker);
        change(node, time, { state: 'down', token: undefined });
        if (led && acting() === 0) crashedAt = time;
      }
    },
    role({ time, node, event }: ProtocolObservation): void {
      if (event.type !== 'role') return;
      const leads = event.role === 'leader';
      change(node, time, { token: leads ? event.term : undefined });
      if (!leads) return;
      if (event.term !== elected && isMeasured(period, time)) counts.elections++;
      elected = event.term;
      if (crashedAt !== undefined && isMeasured(period, crashedAt)) takeover.record(toSeconds(time - crashedAt));
      crashedAt = undefined;
    },
    write({ time, node, process, token, taken }: StorageWriteObservation): void {
      const stale =
        latest !== undefined && (token < latest.token || (token === latest.token && process !== latest.process));
      if (taken && !stale) latest = { token, process };
      countSkippedWrites();
      const lastEffect = taken ? (stale ? 'staleWrites' : undefined) : 'refusedWrites';
      const writer = workers.get(node);
      if (writer !== undefined) writer.lastEffect = lastEffect;
      if (!isMeasured(period, time)) return;
      counts.writes++;
      if (lastEffect !== undefined) counts[lastEffect]++;
      if (timeline && (!taken || stale) && writes.length < LIMIT) {
        writes.push({
          node: names[node] ?? `node ${node}`,
          atSeconds: toSeconds(time),
          effect: taken ? 'stale' : 'refused',
        });
      }
    },
    finish(): RunElection {
      countSkippedWrites();
      if (crashedAt !== undefined && crashedAt < end && acting() === 0)
        takeover.recordCensored(toSeconds(end - crashedAt));
      for (const node of nodes) change(node, end, {});
      const drawn = coarsen(spans.length <= LIMIT ? spans : leadersFirst(spans), {
        limit: LIMIT,
        lane: ({ node }) => node,
        mayVanish: ({ state }) => state === 'waits',
        same: (a, b) => a.state === b.state,
      });
      return {
        ...counts,
        leaderlessSeconds: toSeconds(leaderless.integral(end)),
        twoLeadersSeconds: toSeconds(twoLeaders.integral(end)),
        takeover: takeover.toData(),
        ...(timeline ? { timeline: { spans: drawn.spans, writes } } : {}),
      };
    },
  };
}

/** Whole lanes of workers, as many as can be drawn: of those that have led before all others. */
function leadersFirst(spans: readonly LeaderSpan[]): LeaderSpan[] {
  const lanes = new Map<string, LeaderSpan[]>();
  for (const span of spans) getOrCreate(lanes, span.node, (): LeaderSpan[] => []).push(span);
  const hasLed = (lane: readonly LeaderSpan[]): boolean => lane.some(({ state }) => state === 'leads');
  const chosen = [...lanes.values()].filter(hasLed).flat();
  for (const lane of lanes.values()) {
    if (!hasLed(lane) && chosen.length + lane.length <= LIMIT) chosen.push(...lane);
  }
  return chosen;
}

/**
 * Observes groups whose members monitor each other: how soon a crash is detected, and which members are accused
 * wrongly.
 *
 * A *false positive* is a healthy member that another has marked failed. It counts once for each member that does so.
 * Marking a paused, slow or isolated member as failed is neither right nor wrong, and is not counted.
 */
import { getOrCreate } from '../../../core/get-or-create.ts';
import { createHistogram } from '../../../core/statistics/histogram.ts';
import { type Micros, toSeconds } from '../../../core/time.ts';
import type { NodeId, SuspicionObservation } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import { coarsen } from '../coarsen.ts';
import type { DegradationOf } from '../incidents/fault-log.ts';
import { isMeasured, type Period } from '../measured-requests.ts';
import type { DetectionSpan, RunDetection } from './detection-result.ts';
import { type MachineCondition, type MachineHealth, watchHealth } from './machine-health.ts';
import { countTraffic } from './traffic.ts';

export interface ObservedMembership {
  /** Whether the cluster is in a steady state. Needed only if time is skipped. */
  readonly isIdle?: () => boolean;
  readonly name: string;
  /** One member on each. */
  readonly nodes: readonly NodeId[];
  /** The node that monitors the members, and acts on a mere suspicion. Absent: they monitor each other. */
  readonly watcher?: NodeId;
}

export interface DetectionOptions {
  readonly groups: readonly ObservedMembership[];
  /** The names of the machines, by node id. */
  readonly names: readonly string[];
  readonly period: Period;
  readonly degradationOf: DegradationOf;
  /** Registers a callback for every message of a group. */
  readonly watchTraffic: (group: string, sent: (time: Micros, bytes: number) => void) => void;
  /** The simulated time that has been skipped so far. */
  readonly skipped: () => Micros;
  /** Whether to keep a timeline of the verdicts. */
  readonly timeline: boolean;
}

/** The most items of each kind that are drawn. */
const LIMIT = 500;

/** The answer is to be called once, at the end of the period: by name. */
export function watchDetection(trace: Trace, options: DetectionOptions): () => Record<string, RunDetection> {
  const logs = new Map<string, DetectionLog>();
  if (options.groups.length === 0) return () => ({});
  for (const group of options.groups) {
    const { name, nodes, watcher = [] } = group;
    const health = watchHealth(
      trace,
      name,
      new Set(nodes.concat(watcher)),
      options.degradationOf,
      (node, time, before) => logs.get(name)?.changed(node, time, before),
    );
    logs.set(name, createDetectionLog(group, health, options));
  }
  trace.subscribe('suspicion', (observation) => logs.get(observation.service)?.judged(observation));
  return () => Object.fromEntries([...logs].map(([name, log]) => [name, log.finish()]));
}

interface DetectionLog {
  changed(node: NodeId, time: Micros, before: MachineCondition): void;
  judged(observation: SuspicionObservation): void;
  finish(): RunDetection;
}

/** A member's real state, and the other members' verdicts on it. */
interface Accused {
  /** By accuser; those that take it to be well are absent. */
  readonly opinions: Map<NodeId, 'suspected' | 'failed'>;
  /** Since when it is down; undefined while it is up. */
  crashedAt: Micros | undefined;
  /** Whether the current crash has been suspected by some member, and is known to all. */
  isSuspected: boolean;
  isKnown: boolean;
  /** The member has been down at some time since the earliest of the current failure verdicts on it. */
  wasDown: boolean;
  /** Since when it is held for failed though it is well; undefined while it is not. */
  wrongedSince: Micros | undefined;
}

function createDetectionLog(
  { name, nodes, watcher, isIdle = () => true }: ObservedMembership,
  health: MachineHealth,
  { names, period, watchTraffic, skipped, timeline }: DetectionOptions,
): DetectionLog {
  const members = new Map(
    nodes.map((node): [NodeId, Accused] => [
      node,
      {
        opinions: new Map(),
        crashedAt: undefined,
        isSuspected: false,
        isKnown: false,
        wasDown: false,
        wrongedSince: undefined,
      },
    ]),
  );
  const firstSuspicion = createHistogram();
  const everybodyKnows = createHistogram();
  const counts = { undetected: 0, falsePositives: 0, falsePositivesByHealthy: 0, flaps: 0, wrongedSeconds: 0 };
  const watchers = watcher === undefined ? nodes : [watcher];
  const drawing = timeline ? drawSpans(names, period) : undefined;
  const traffic = countTraffic(period, nodes.length, skipped, isIdle);
  watchTraffic(name, traffic.sent);

  const holders = ({ opinions }: Accused): number => {
    let count = 0;
    for (const opinion of opinions.values()) if (opinion === 'failed') count++;
    return count;
  };
  const beliefIn = (accused: Accused): DetectionSpan['state'] => {
    const count = holders(accused);
    if (count === 0) return accused.opinions.size > 0 ? 'suspected' : 'well';
    return watcher !== undefined || 2 * count >= nodes.length - 1 ? 'failed for most' : 'failed for some';
  };

  /** Tracks the time for which a healthy member is marked failed, and so serves no purpose. */
  function weigh(node: NodeId, accused: Accused, time: Micros): void {
    const { wrongedSince } = accused;
    const isWronged = holders(accused) > 0 && health.condition(node) === 'well';
    if (isWronged === (wrongedSince !== undefined)) return;
    accused.wrongedSince = isWronged ? time : undefined;
    if (wrongedSince === undefined) return;
    counts.wrongedSeconds += toSeconds(Math.max(0, Math.min(time, period.end) - Math.max(wrongedSince, period.start)));
  }

  /** Re-evaluates the detection of a crash that still lasts. */
  function notice(node: NodeId, accused: Accused, time: Micros): void {
    const { crashedAt, opinions } = accused;
    if (crashedAt === undefined || accused.isKnown) return;
    const measured = isMeasured(period, crashedAt);
    if (!accused.isSuspected && opinions.size > 0) {
      accused.isSuspected = true;
      if (measured) firstSuspicion.record(toSeconds(time - crashedAt));
    }
    // Unhealthy members need not know of the crash, but at least one member must.
    const awaited = watchers.filter((other) => other !== node && health.isWell(other, time));
    if (holders(accused) === 0 || !awaited.every((other) => opinions.get(other) === 'failed')) return;
    accused.isKnown = true;
    if (measured) everybodyKnows.record(toSeconds(time - crashedAt));
  }

  function forget(by: NodeId, node: NodeId, accused: Accused, time: Micros): void {
    const opinion = accused.opinions.get(by);
    accused.opinions.delete(by);
    if (opinion === 'failed' && holders(accused) === 0) {
      if (!accused.wasDown && isMeasured(period, time)) counts.flaps++;
      accused.wasDown = accused.crashedAt !== undefined;
    }
    weigh(node, accused, time);
    drawing?.beliefs.change(node, time, beliefIn(accused));
  }

  function endCrash(accused: Accused): void {
    const { crashedAt, isKnown } = accused;
    if (crashedAt !== undefined && !isKnown && isMeasured(period, crashedAt)) counts.undetected++;
    accused.crashedAt = undefined;
  }

  return {
    changed(node, time, before) {
      traffic.running(nodes.filter((each) => health.condition(each) !== 'down').length);
      const condition = health.condition(node);
      const changed = members.get(node);
      if (changed !== undefined) {
        drawing?.truth.change(node, time, condition);
        if (before === 'down') endCrash(changed);
        if (condition === 'down') {
          Object.assign(changed, { crashedAt: time, isSuspected: false, isKnown: false, wasDown: true });
          // A member that is down has no verdicts.
          for (const [other, accused] of members) if (accused.opinions.has(node)) forget(node, other, accused, time);
        }
        weigh(node, changed, time);
      }
      for (const [other, accused] of members) notice(other, accused, time);
    },
    judged({ time, by, node, change: said }) {
      const accused = members.get(node);
      const change = watcher !== undefined && said === 'suspected' ? 'failed' : said;
      if (accused === undefined || accused.opinions.get(by) === change) return;
      if (change === 'cleared') {
        forget(by, node, accused, time);
        return;
      }
      if (change === 'failed') {
        if (holders(accused) === 0) accused.wasDown = accused.crashedAt !== undefined;
        if (isMeasured(period, time) && health.isWell(node, time)) {
          counts.falsePositives++;
          if (health.isWell(by, time)) counts.falsePositivesByHealthy++;
        }
      }
      accused.opinions.set(by, change);
      weigh(node, accused, time);
      drawing?.beliefs.change(node, time, beliefIn(accused));
      notice(node, accused, time);
    },
    finish() {
      for (const accused of members.values()) {
        const { crashedAt, isSuspected, isKnown } = accused;
        if (crashedAt !== undefined && isMeasured(period, crashedAt)) {
          if (!isSuspected) firstSuspicion.recordCensored(toSeconds(period.end - crashedAt));
          if (!isKnown) everybodyKnows.recordCensored(toSeconds(period.end - crashedAt));
        }
        endCrash(accused);
        accused.opinions.clear();
      }
      for (const [node, accused] of members) weigh(node, accused, period.end);
      const memberSeconds = nodes.length * toSeconds(period.end - period.start);
      const { messages, bytes } = traffic.total();
      return {
        ...counts,
        firstSuspicion: firstSuspicion.toData(),
        everybodyKnows: everybodyKnows.toData(),
        messages: messages / memberSeconds,
        bytes: bytes / memberSeconds,
        ...(drawing === undefined
          ? {}
          : { timeline: { truth: drawing.truth.finish(nodes), beliefs: drawing.beliefs.finish(nodes) } }),
      };
    },
  };
}

/** Spans of states by machine, from changes in the order of time. */
function drawSpans(names: readonly string[], { start, end }: Period) {
  const create = () => {
    const spans: DetectionSpan[] = [];
    const present = new Map<NodeId, { state: DetectionSpan['state']; since: Micros }>();
    const change = (node: NodeId, time: Micros, state: DetectionSpan['state']): void => {
      const { state: before, since } = getOrCreate(present, node, () => ({ state: 'well' as const, since: start }));
      if (state === before) return;
      add(node, before, since, time);
      present.set(node, { state, since: Math.max(start, time) });
    };
    const add = (node: NodeId, state: DetectionSpan['state'], from: Micros, to: Micros): void => {
      if (to <= from) return;
      const at = { startSeconds: toSeconds(from), endSeconds: toSeconds(to) };
      spans.push({ node: names[node] ?? `node ${node}`, state, ...at });
    };
    const finish = (nodes: readonly NodeId[]): readonly DetectionSpan[] => {
      for (const node of nodes) {
        const { state, since } = present.get(node) ?? { state: 'well', since: start };
        add(node, state, since, end);
      }
      // Suspicions come in swarms and are soon over: where there are too many to draw, what became of them is left.
      const isTooMuch = spans.length > LIMIT;
      const kept = isTooMuch
        ? spans.map((span) => (span.state === 'suspected' ? { ...span, state: 'well' as const } : span))
        : spans;
      return coarsen(kept, {
        limit: LIMIT,
        lane: ({ node }) => node,
        mayVanish: ({ state }) => state === 'well',
        same: (a, b) => a.state === b.state,
      }).spans;
    };
    return { change, finish };
  };
  return { truth: create(), beliefs: create() };
}

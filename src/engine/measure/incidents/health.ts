/** The health of a service over time: whether it is serving, degraded or down, and why. Services report it through `Service.health`. */
import { firstIndex } from '../../../core/first-index.ts';
import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { FaultSource } from '../causes/fault-sources.ts';
import type { Cause } from './causes.ts';
import type { Episode } from './episodes.ts';
import type { FaultLog } from './fault-log.ts';

/**
 * `degraded`: some requests may fail for the cause. `down`: all of them do, or all writes to a store.
 * `source`: what is behind it, if the service knows. Otherwise it is looked for among the faults, releases and maintenance.
 */
export type Health =
  | { readonly state: 'serving'; readonly cause?: undefined; readonly source?: undefined }
  | {
      readonly state: 'degraded' | 'down';
      readonly cause: Cause;
      readonly source?: FaultSource;
      /** For the health that a gate gives: it is also the cause while the service itself is down, for example without a leader. */
      readonly explains?: 'any outage' | 'outages without a fault';
    };

export const SERVING: Health = { state: 'serving' };

export const degradedBy = (cause: Cause | undefined): Health =>
  cause === undefined ? SERVING : { state: 'degraded', cause };

/** The health from `time` until the next condition. */
export type Condition = Health & {
  readonly time: Micros;
  /** The time without a working leader that it belongs to. */
  readonly episode?: Episode;
};

/** The health of a service, or of one of its shards. */
export interface HealthLog {
  /** The name under which the service or the shard is called. */
  readonly name: string;
  /** In the order of time. Before the first one the service is serving. */
  readonly conditions: readonly Condition[];
  /** The nodes whose faults matter to it now. */
  readonly nodes: ReadonlySet<NodeId>;
  /** For a service with a leader. */
  readonly episodes?: readonly Episode[];
  /** By machine of a probe: when it was cut off from the service. */
  readonly cuts?: ReadonlyMap<NodeId, readonly Condition[]>;
  /** The conditions are inferred from what replicas report, so they can miss a stall of the protocol. */
  readonly isInferred?: boolean;
  /** Callers keep using a dead instance until its failure is detected, so `replica down` waits for repair. */
  readonly awaitsDetection?: boolean;
  /** Whether a leader has been handing over since then. It refuses writes meanwhile, with the same answer as when it is overloaded. */
  wasHandingOver?(since: Micros): boolean;
  /** Brings `conditions` up to date with everything that happened before `now`. */
  settle(now: Micros): void;
}

/** What a service is given to watch its health. */
export interface HealthContext {
  /** The observations until the end of the measured period. */
  readonly trace: Trace;
  readonly faults: FaultLog;
  /** The machines from which probes have come so far. */
  readonly machines: ReadonlySet<NodeId>;
}

/** Appends a condition if it is a change. It replaces one of the same instant. */
export function setCondition(list: Condition[], condition: Condition): void {
  if (list.at(-1)?.time === condition.time) list.pop();
  const before = list.at(-1) ?? { ...SERVING, episode: undefined };
  const isSame = before.cause === condition.cause && before.state === condition.state;
  if (!isSame || before.episode !== condition.episode || before.source?.description !== condition.source?.description)
    list.push(condition);
}

/**
 * Takes the changes of one instant together: `evaluate` is called with the time of the latest change once a later time has come.
 */
export function deferChanges(evaluate: (time: Micros) => void) {
  let changedAt: Micros | undefined;
  const settle = (now: Micros): void => {
    if (changedAt === undefined || now <= changedAt) return;
    const time = changedAt;
    changedAt = undefined;
    evaluate(time);
  };
  return {
    settle,
    /** To be called before the state changes. */
    changeAt(time: Micros): void {
      settle(time);
      changedAt = time;
    },
  };
}

type Settle = (now: Micros) => void;

/** By trace: the logs that have a deferred change. */
const unsettled = new WeakMap<object, Set<Settle>>();

/** `deferChanges`, where any client's operation also tells that a later time has come. A log without a change costs an operation nothing. */
export function deferUntilOperation(
  trace: Pick<Trace, 'subscribe'>,
  evaluate: (time: Micros) => void,
): ReturnType<typeof deferChanges> {
  const waiting = unsettled.get(trace) ?? new Set<Settle>();
  if (!unsettled.has(trace))
    trace.subscribe('operation', ({ time }) => {
      if (waiting.size > 0) for (const each of waiting) each(time);
    });
  unsettled.set(trace, waiting);
  const { settle, changeAt } = deferChanges((time) => {
    waiting.delete(settle);
    evaluate(time);
  });
  return {
    settle,
    changeAt(time) {
      changeAt(time);
      waiting.add(settle);
    },
  };
}

export interface SampledService {
  readonly name: string;
  readonly nodes: readonly NodeId[];
  /** Must not change the run. */
  health(): Health;
  /** Has `listener` called with the time of every change that neither a node nor a fault announces. */
  onChange?(listener: (time: Micros) => void): void;
}

/**
 * The health log of a service that can tell its health from its present state. It is asked whenever a node or a fault has changed,
 * and whenever a call to the service has failed.
 */
export function sampleHealth({ trace }: HealthContext, { name, nodes, health, onChange }: SampledService): HealthLog {
  const conditions: Condition[] = [];
  const sample = (time: Micros): void => {
    // A field after the spread would make each copy slow.
    const condition = { time, ...health() };
    condition.time = Math.max(time, conditions.at(-1)?.time ?? time);
    setCondition(conditions, condition);
  };
  for (const kind of ['node', 'fault'] as const) trace.subscribe(kind, ({ time }) => sample(time));
  onChange?.(sample);
  // A service can recover without an observation of its own.
  trace.subscribe('operation', ({ time }) => {
    if (conditions.at(-1)?.cause !== undefined) sample(time);
  });
  return { name, conditions, nodes: new Set(nodes), settle: sample };
}

/** The position of the condition that holds at `time`; −1 before the first. */
export const conditionAt = (conditions: readonly { readonly time: Micros }[], time: Micros): number =>
  firstIndex(conditions, (condition) => condition.time > time) - 1;

/** Calls `visit` with each condition that holds within [from, to], and for how long it holds there. */
export function forEachCondition(
  conditions: readonly Condition[],
  from: Micros,
  to: Micros,
  visit: (condition: Condition, length: Micros) => void,
): void {
  for (let i = Math.max(0, conditionAt(conditions, from)); i < conditions.length && conditions[i].time <= to; i++) {
    const end = Math.min(conditions[i + 1]?.time ?? to, to);
    visit(conditions[i], end - Math.max(conditions[i].time, from));
  }
}

/** Decides whether queues were still filling in the measured period. `docs/design/measurement.md` has the method and its accuracy. */

import { getOrCreate } from '../../core/get-or-create.ts';
import { toSeconds } from '../../core/time.ts';
import type { UnsettledQueues } from '../../engine/measure/result.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { roundedUp } from './advice.ts';
import { type MeasuredSpan, relaxationTime, steadyWaitOf } from './relaxation.ts';
import type { SampledQueue, SampledQueues } from './sample-queues.ts';

/** A smaller predicted error of the mean time at a server is not reported. */
const BIAS_MAX = 0.05;
/** After three relaxation times the mean wait lacks 2.5 % of its steady value, and a few short runs may find only half that time. */
const RELAXATIONS = 6;
/** A run may end one `duration` after its measured period. With this many mean latencies, it cuts off hardly any request. */
const LATENCIES_PER_DURATION = 10;
/** A count differs from its expected value beyond chance if it is this many standard deviations away. */
const DEVIATIONS = 4;
/**
 * A queue that often turns requests away settles sooner than the model says, and retries change its load. Both are negligible while
 * they are rare against its spare capacity. With room for K requests, that ratio is about load^K.
 */
const IRREGULAR_PER_SPARE_MAX = 0.25;
/** Waits of more than this multiple of what chance gives have another cause, such as a balancer that herds. */
const WAIT_PER_CHANCE_MAX = 2;
/** Rates and capacities are rounded, so a load that is meant to be 1 may be slightly less. */
const FULL_LOAD = 1 - 1e-6;

function sumOf([first, ...others]: readonly SampledQueue[]): SampledQueue {
  const sum = { ...first };
  for (const sample of others) for (const key of Object.keys(sum) as (keyof SampledQueue)[]) sum[key] += sample[key];
  return sum;
}

/** The load of the servers at which requests wait. Near 1, the noise of a count would decide it, so counts apply only beyond chance. */
function loadOf({ calls, expectedCalls, capacity, chiSquare, freedom, waited, waitedByLoad }: SampledQueue): number {
  const isAsExpected = Math.abs(calls - expectedCalls) <= DEVIATIONS * Math.sqrt(expectedCalls);
  const isSkewed = freedom > 0 && waited > 0 && chiSquare > freedom + DEVIATIONS * Math.sqrt(2 * freedom);
  return ((isAsExpected ? expectedCalls : calls) / capacity) * (isSkewed ? Math.max(1, waitedByLoad / waited) : 1);
}

/** Whether the waits are those of a queue that only chance fills. The formula of Pollaczek and Khinchine bounds them. */
function fitsModel({ waited, waitedAtHalfLoad, irregular, calls }: SampledQueue, load: number): boolean {
  const waitedByChance = (waitedAtHalfLoad * load) / (1 - load);
  const isRegular = irregular <= IRREGULAR_PER_SPARE_MAX * (1 - load) * calls;
  return waited > 0 && waited <= WAIT_PER_CHANCE_MAX * waitedByChance && isRegular;
}

interface Needs {
  /** Both in seconds. */
  readonly warmup: number;
  readonly duration: number;
}

/** Undefined if the queues have settled, or if the model does not apply to them. */
function needsOf(queue: SampledQueue, span: MeasuredSpan): Needs | undefined {
  const load = loadOf(queue);
  if (!fitsModel(queue, load)) return undefined;
  const wait = queue.waited / queue.served;
  const steadyWait = steadyWaitOf(wait, load, span);
  const missing = steadyWait - wait;
  const steadyLatency = queue.sojourn / queue.served + missing;
  const isBiased = missing > BIAS_MAX * steadyLatency;
  if (!isBiased) return undefined;
  return { warmup: RELAXATIONS * relaxationTime(steadyWait, load), duration: LATENCIES_PER_DURATION * steadyLatency };
}

/** `runs`: the samples of each run, in the order of the seeds. Undefined if there is nothing to warn of. */
export function unsettledQueues(
  { warmup, duration }: Pick<Scenario, 'warmup' | 'duration'>,
  runs: readonly (SampledQueues | undefined)[],
): UnsettledQueues | undefined {
  const byService = new Map<string, SampledQueue[]>();
  for (const [service, sample] of runs.flatMap((run) => Object.entries(run ?? {})))
    getOrCreate(byService, service, (): SampledQueue[] => []).push(sample);
  const queues = [...byService].map(([service, samples]) => ({ service, queue: sumOf(samples) }));
  // An overloaded system has no steady state, and a longer warm-up only makes its backlog larger.
  if (queues.some(({ queue }) => loadOf(queue) >= FULL_LOAD)) return undefined;
  const span = { from: toSeconds(warmup), to: toSeconds(warmup + duration) };
  const unsettled = queues.flatMap(({ service, queue }) => {
    const needs = needsOf(queue, span);
    return needs === undefined ? [] : { service, needs };
  });
  if (unsettled.length === 0) return undefined;
  const longest = (time: keyof Needs): number => Math.max(...unsettled.map(({ needs }) => needs[time]));
  return {
    services: unsettled.map(({ service }) => service).sort(),
    warmupSeconds: roundedUp(longest('warmup')),
    ...(longest('duration') > toSeconds(duration) && { durationSeconds: roundedUp(longest('duration')) }),
  };
}

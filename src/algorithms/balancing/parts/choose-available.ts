/** Ways to choose among the available backends. */
import type { BalancerEnvironment } from '../balancer.ts';
import { type AliasTable, aliasDraw } from './alias-table.ts';

/**
 * The number of draws before the available backends are counted. Both methods are uniform, so this affects only speed.
 */
const DRAWS_MAX = 8;

/**
 * Returns the position of a uniformly chosen available backend, or −1 if there is none. It redraws after hitting an
 * unavailable one, so it is O(1) unless most are unavailable.
 */
export function randomAvailable(environment: BalancerEnvironment, count: number): number {
  if (count === 0) return -1;
  for (let draw = 0; draw < DRAWS_MAX; draw++) {
    const backend = Math.floor(environment.random() * count);
    if (environment.available(backend)) return backend;
  }
  let left = 0;
  for (let backend = 0; backend < count; backend++) if (environment.available(backend)) left++;
  if (left === 0) return -1;
  let skip = Math.floor(environment.random() * left);
  let backend = 0;
  for (; ; backend++) if (environment.available(backend) && skip-- === 0) return backend;
}

/**
 * The number of draws before the available weights are summed. Both methods have the same distribution, so this affects
 * only speed.
 */
const WEIGHTED_DRAWS_MAX = 16;

/**
 * Returns the position of an available backend chosen by weight, or −1 if there is none. It redraws after hitting an
 * unavailable one, so it is O(1) unless most are unavailable. `table` is the alias table of `weights`.
 */
export function weightedAvailable(environment: BalancerEnvironment, weights: Float64Array, table: AliasTable): number {
  const count = weights.length;
  if (count === 0) return -1;
  for (let draw = 0; draw < WEIGHTED_DRAWS_MAX; draw++) {
    const backend = aliasDraw(table, environment.random());
    if (environment.available(backend)) return backend;
  }
  return weightedAmong(environment, weights, noLoad, 0);
}

const noLoad = (): number => 0;

/** Chooses by weight among the available backends whose load is at most `limit`; −1 if there is none. O(n). */
function weightedAmong(
  environment: BalancerEnvironment,
  weights: Float64Array,
  load: (backend: number) => number,
  limit: number,
): number {
  let total = 0;
  for (let backend = 0; backend < weights.length; backend++) {
    if (environment.available(backend) && load(backend) <= limit) total += weights[backend];
  }
  let left = environment.random() * total;
  let last = -1;
  for (let backend = 0; backend < weights.length; backend++) {
    if (!environment.available(backend) || load(backend) > limit) continue;
    last = backend;
    left -= weights[backend];
    if (left < 0) return backend;
  }
  return last;
}

/**
 * The backend with the least load of all; among equals each with the same chance, or by `weights`. The position of an available
 * backend; −1 if there is none. Draws a number only if there are equals.
 */
export function leastLoaded(
  environment: BalancerEnvironment,
  count: number,
  load: (backend: number) => number,
  weights?: Float64Array,
): number {
  let best = -1;
  let least = 0;
  let equals = 0;
  for (let backend = 0; backend < count; backend++) {
    if (!environment.available(backend)) continue;
    const found = load(backend);
    if (best < 0 || found < least) {
      best = backend;
      least = found;
      equals = 1;
    } else if (found === least) equals++;
  }
  if (equals < 2) return best;
  if (weights !== undefined) return weightedAmong(environment, weights, load, least);
  let skip = Math.floor(environment.random() * equals);
  for (; ; best++) if (environment.available(best) && load(best) === least && skip-- === 0) return best;
}

const REDRAWS_MAX = 16;

/** Scratch space for a sampler of `d` ≥ 1 candidates. */
export const sampleOf = (d: number): Int32Array => new Int32Array(d);

/**
 * The least loaded of d candidates that are drawn at random; of all, where there are no more than d. Candidates are
 * distinct: one that was drawn before is drawn again, at most 16 times, so that weights that leave hardly any choice do not
 * hold up the request.
 *
 * The position of an available one of `count` backends, −1 if there is none. `draw`: a random one of them. Among equals
 * the first that was drawn. `weights`: those by which `draw` chooses, if they are unequal.
 */
export function leastOfSample(
  environment: BalancerEnvironment,
  count: number,
  sample: Int32Array,
  draw: () => number,
  load: (backend: number) => number,
  weights?: Float64Array,
): number {
  if (sample.length >= count) return leastLoaded(environment, count, load, weights);
  let best = draw();
  if (best < 0) return best;
  sample[0] = best;
  let least = load(best);
  for (let drawn = 1; drawn < sample.length; drawn++) {
    let candidate = draw();
    for (let redraw = 0; redraw < REDRAWS_MAX && among(sample, drawn, candidate); redraw++) candidate = draw();
    sample[drawn] = candidate;
    const found = load(candidate);
    if (found < least) {
      best = candidate;
      least = found;
    }
  }
  return best;
}

function among(sample: Int32Array, drawn: number, candidate: number): boolean {
  for (let i = 0; i < drawn; i++) if (sample[i] === candidate) return true;
  return false;
}

/** Whether one of the first `count` backends may get requests. */
export function anyAvailable(environment: BalancerEnvironment, count: number): boolean {
  for (let backend = 0; backend < count; backend++) if (environment.available(backend)) return true;
  return false;
}

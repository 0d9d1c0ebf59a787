/**
 * How far the failures that were extrapolated from samples can be too low. A sampled failure stands for many, so their number is a
 * weighted Poisson count, which gets the gamma bound of Fay and Feuer. Without a failure among n equally weighted requests it is 3 / n.
 */
import { gammaQuantile } from '../../../core/maths/gamma-quantile.ts';
import { normalQuantile } from '../../../core/maths/normal-quantile.ts';
import type { ClientSampling } from './fast-forward-result.ts';

/** By client name. */
export type RunSampling = Readonly<Record<string, ClientSampling>>;

const CONFIDENCE = 0.95;

/** The number of requests that a sampled one stands for, on average over the extrapolated requests. */
export const weightOf = ({ weightSquares, extrapolated }: ClientSampling): number =>
  extrapolated > 0 ? weightSquares / extrapolated : 0;

/** The failures that may lie above an estimate with this variance, if one more sampled failure would add `weight`. */
export function excessOf(variance: number, weight: number, confidence = CONFIDENCE): number {
  if (weight === 0) return 0;
  const failures = variance / (weight * weight);
  return weight * (gammaQuantile(failures + 1, confidence) - failures);
}

/** How a count of one run was estimated from a sample. */
export interface CountSampling {
  /** The simulated events behind the estimate. */
  readonly sampled: number;
  /** The events that one of those stands for, and the variance that the sample gives the count. */
  readonly weight: number;
  readonly variance: number;
}

/** The upper end of a two-sided 95 % range. */
const UPPER = 0.975;

/** The 95 % range of a count that is the total of several runs. */
export function rangeOfCount(count: number, samplings: readonly CountSampling[]): [low: number, high: number] {
  const total = (field: keyof CountSampling): number => samplings.reduce((sum, each) => sum + each[field], 0);
  const below = normalQuantile(UPPER) * Math.sqrt(total('variance'));
  return [Math.max(0, count - below), count + excessOf(total('variance'), total('weight') / samplings.length, UPPER)];
}

/** The share of all requests of these clients that may fail beyond the estimate. */
export function boundOf(clients: readonly ClientSampling[]): number {
  const requests = clients.reduce((sum, client) => sum + client.requests, 0);
  const variance = clients.reduce((sum, client) => sum + client.failureVariance, 0);
  const unmeasured = clients.reduce((sum, { unmeasuredFailures = 0 }) => sum + unmeasuredFailures, 0);
  const excess = excessOf(variance, Math.max(...clients.map(weightOf))) + unmeasured;
  return requests > 0 ? Math.min(1, excess / requests) : 0;
}

/** The sums over runs, by client name. */
export function addSamplings(runs: readonly (RunSampling | undefined)[]): Map<string, ClientSampling> {
  const sums = new Map<string, ClientSampling>();
  for (const [name, client] of runs.flatMap((run = {}) => Object.entries(run))) {
    const sum = sums.get(name);
    const add = (field: Exclude<keyof ClientSampling, 'probe'>): number => (client[field] ?? 0) + (sum?.[field] ?? 0);
    const unmeasuredFailures = add('unmeasuredFailures');
    sums.set(name, {
      probe: client.probe,
      requests: add('requests'),
      extrapolated: add('extrapolated'),
      sampled: add('sampled'),
      sampledFailures: add('sampledFailures'),
      weightSquares: add('weightSquares'),
      failureVariance: add('failureVariance'),
      ...(unmeasuredFailures > 0 && { unmeasuredFailures }),
    });
  }
  return sums;
}

/** The further unavailability that the samples cannot rule out. Probes and users do not count by their requests, so the worst client decides. */
export function backgroundBound(
  measure: 'time' | 'requests' | 'userUptime',
  runs: readonly (RunSampling | undefined)[],
): number {
  const all = [...addSamplings(runs).values()];
  const users = all.filter(({ probe }) => !probe);
  const counted = measure === 'time' || users.length === 0 ? all.filter(({ probe }) => probe) : users;
  return measure === 'requests' ? boundOf(counted) : Math.max(0, ...counted.map((client) => boundOf([client])));
}

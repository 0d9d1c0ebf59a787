/** `Service.longestWork` of a pool. */
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import type { Micros } from '../../core/time.ts';
import type { PoolSpec } from './pool.ts';
import type { ServerJobs } from './server-job.ts';

/** A job does not record the times that its server draws, so this quantile stands for them. */
const LONG_DRAW = 0.999;

const longDraw = (time: DistributionSpec | undefined): Micros =>
  time === undefined ? 0 : createDistribution(time).quantile(LONG_DRAW);

export function longestWorkOf({ waitTime, endpoints = [], hiccup }: PoolSpec, jobs: ServerJobs): Micros {
  const waits = [waitTime, ...endpoints.map((endpoint) => endpoint.waitTime)];
  return jobs.largestWork() + Math.max(...waits.map(longDraw)) + longDraw(hiccup?.time);
}

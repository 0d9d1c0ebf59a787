/** Predicts the size of the records of a run, so that a command can refuse them before it runs. */

import { toSeconds } from '../../core/time.ts';
import type { ArrivalSpec, ClientSpec } from '../../engine/workload/client.ts';
import { meanRate } from '../../scenario/compile/mean-rate.ts';
import { requestRate } from '../../scenario/offered-load.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { TableName } from './tables.ts';

/** Measured on the CSV files of pools, stores and batch clusters, without the name of the variant. */
const BYTES_PER_ROW = 70;

function arrivalsIn(arrivals: ArrivalSpec, duration: number): number {
  if (arrivals.kind === 'timestamps') return arrivals.times.filter((time) => time < duration).length;
  if (arrivals.kind !== 'rates') return meanRate(arrivals) * toSeconds(duration);
  const within = (time: number): number => toSeconds(Math.min(Math.max(time, 0), duration));
  const { steps } = arrivals;
  return steps.reduce((sum, { at, rate }, i) => sum + rate * (within(steps[i + 1]?.at ?? duration) - within(at)), 0);
}

const requestsOf = (client: ClientSpec, duration: number): number =>
  client.kind === 'open' ? arrivalsIn(client.arrivals, duration) : requestRate(client) * toSeconds(duration);

/** In bytes. It leaves out the tables that no scenario predicts, and assumes that a closed loop gets its answers within a millisecond. */
export function predictSize(
  { clients, jobs = [], duration }: Scenario,
  tables: readonly TableName[],
  variant: string,
): number {
  const counts = [
    ...(tables.includes('requests') ? clients.map((client) => requestsOf(client, duration)) : []),
    ...(tables.includes('jobs') ? jobs.map(({ arrivals }) => arrivalsIn(arrivals, duration)) : []),
  ];
  return counts.reduce((sum, count) => sum + count, 0) * (BYTES_PER_ROW + variant.length);
}

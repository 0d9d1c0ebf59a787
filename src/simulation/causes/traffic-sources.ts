/** The steps and bursts of a client's traffic, as sources. A daily cycle and a recording are the usual load, and no source. */

import { createDistribution } from '../../core/distributions/create-distribution.ts';
import type { PlannedEvent } from '../../engine/service-runtime/planned-event.ts';
import { endOfChange, type RateChange, stepsOfSchedule } from '../../engine/workload/arrivals/schedule.ts';
import type { ArrivalSpec, ClientSpec } from '../../engine/workload/client.ts';
import type { Scenario } from '../../scenario/scenario.ts';

export const TRAFFIC = 'traffic';

const twoDigits = (value: number): number => Number(value.toPrecision(2));

/** The rate that holds before the change at `position`. */
const rateBefore = (schedule: readonly RateChange[], position: number): number =>
  (schedule.slice(0, position).findLast((change) => change.for === undefined) ?? schedule[0]).rate;

/** The earlier rate goes on. A step that lowered the rate does not raise it now. */
function withoutStep(
  original: readonly RateChange[],
  schedule: readonly RateChange[],
  at: number | undefined,
): RateChange[] {
  const kept: RateChange[] = [];
  for (const change of schedule) {
    if (change.at === at) continue;
    const position = original.findIndex((each) => each.at === change.at);
    const isFall = position > 0 && original[position].rate <= rateBefore(original, position);
    kept.push(isFall ? { ...change, rate: Math.min(change.rate, rateBefore(kept, kept.length)) } : change);
  }
  return kept;
}

/** A step that lowers the rate for good only ends an earlier one. `subject`: `traffic`, or the traffic of which client. */
function stepEvents(schedule: readonly RateChange[], subject: string): PlannedEvent<ArrivalSpec>[] {
  return schedule.flatMap((change, position): PlannedEvent<ArrivalSpec>[] => {
    const { at = 0, rate } = change;
    const before = rateBefore(schedule, position);
    if (position === 0 || rate === before || (rate < before && change.for === undefined)) return [];
    const fall = schedule.slice(position + 1).find((later) => later.for === undefined && later.rate <= before);
    const last = change.for === undefined ? fall : change;
    return [
      {
        kind: TRAFFIC,
        label:
          before > 0 && rate > 0 ? `${subject} × ${twoDigits(rate / before)}` : `${subject} of ${twoDigits(rate)}/s`,
        start: at,
        ...(last && { end: endOfChange(last) }),
        blamedAs: [],
        without(arrivals) {
          if (arrivals.kind !== 'rates' || arrivals.schedule === undefined) return arrivals;
          const rest = withoutStep(schedule, arrivals.schedule, change.at);
          return { ...arrivals, schedule: rest, steps: stepsOfSchedule(rest) };
        },
      },
    ];
  });
}

/** `loads`: all clients that are no probes. If no other calls the same service, its requests still come without its bursts, but evenly. */
export function trafficEvents(client: ClientSpec, loads: readonly ClientSpec[]): PlannedEvent<ArrivalSpec>[] {
  if (client.kind !== 'open') return [];
  const { name, arrivals } = client;
  const isAlone = loads.every((other) => other === client || other.target !== client.target);
  if (arrivals.kind === 'rates' && arrivals.schedule !== undefined)
    return stepEvents(arrivals.schedule, loads.length === 1 ? 'traffic' : `${name} traffic`);
  if (arrivals.kind !== 'on-off') return [];
  const [on, off] = [arrivals.on, arrivals.off].map((phase) => createDistribution(phase).mean);
  const rate = isAlone ? (arrivals.rate * on) / (on + off) || 0 : 0;
  return [
    {
      kind: TRAFFIC,
      label: `traffic bursts from ${name}`,
      start: 0,
      blamedAs: [],
      without: () => ({ kind: 'poisson', rate }),
    },
  ];
}

const hasSteadyRate = (client: ClientSpec): boolean =>
  client.kind !== 'open' ||
  ['poisson', 'constant'].includes(client.arrivals.kind) ||
  (client.arrivals.kind === 'rates' &&
    client.arrivals.schedule?.every(({ rate }, i, [first]) => i === 0 || rate >= first.rate) === true);

/** Whether only sources change the rate of requests. */
export const isLoadSteady = ({ clients, jobs }: Scenario): boolean =>
  clients.every(hasSteadyRate) && jobs === undefined;

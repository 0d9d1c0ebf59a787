/** `arrivals.schedule`: an initial rate, and its steps, ramps and spikes. */

import { endOfChange, type RateChange, stepsOfSchedule } from '../../engine/workload/arrivals/schedule.ts';
import type { ArrivalSpec } from '../../engine/workload/client.ts';
import { listOf } from '../decode/collections.ts';
import { duration, quantity } from '../decode/quantity.ts';
import { optional, record, required } from '../decode/record.ts';
import { knownAs, titled } from '../decode/setting.ts';
import { located, refine, type Shape } from '../decode/shape.ts';
import { printQuantity } from '../print/print-quantity.ts';
import { say } from '../problems/phrases.ts';

export type ScheduledArrivals = Extract<ArrivalSpec, { readonly kind: 'rates' }>;

const EXAMPLE = '[{rate: 100/s}, {at: 30s, rate: 500/s, for: 10s}]';

export const scheduleMessages = {
  noStart: () =>
    say('missing-key', 'a schedule begins with an entry that has only the initial rate', { expected: EXAMPLE }),
  noTime: () => say('missing-key', 'this change of the rate has no time', { expected: 'at, as in at: 30s' }),
  noLoad: () => say('out-of-range', 'every rate of this schedule is 0', { expected: EXAMPLE }),
  overlap: (end: string) =>
    say('conflict', 'this change begins before the previous one has ended', { expected: `at: ${end} or later` }),
  afterEnd: () =>
    say('no-effect', 'a change of this schedule begins after the run has ended', {
      expected: 'an earlier time, or a longer duration',
    }),
};

export const rateChangeShape = record('a change such as {at: 30s, rate: 500/s}', {
  at: knownAs('start time startTime', optional(duration, 'when the change begins; the first entry needs none')),
  rate: knownAs(
    'target rps',
    required(titled('offered load', quantity('rate', { min: 0, max: 1e9 })), 'the new rate of Poisson arrivals'),
  ),
  over: knownAs(
    'duration ramp rampUp',
    optional(duration, 'the length of a linear ramp to the new rate (default: a step)'),
  ),
  for: optional(
    quantity('duration', { min: 1 }),
    'how long the new rate holds before the load returns to the previous one, by the same ramp (default: until the next change)',
  ),
});

export const scheduleShape: Shape<ScheduledArrivals> = refine(
  listOf(`a list such as ${EXAMPLE}`, located(rateChangeShape)),
  (entries, list, reporter): ScheduledArrivals | undefined => {
    if (list.type === 'list' && entries.length < list.items.length) return undefined;
    const schedule: RateChange[] = entries.map(({ value }) => value);
    if (schedule.length === 0 || endOfChange(schedule[0]) > 0)
      return reporter.report(entries[0]?.node ?? list, scheduleMessages.noStart());
    for (const [previous, { value, node }] of entries.slice(1).entries()) {
      const end = endOfChange(schedule[previous]);
      if (value.at === undefined) return reporter.report(node, scheduleMessages.noTime());
      if (value.at < end) return reporter.report(node, scheduleMessages.overlap(printQuantity('duration', end)));
    }
    if (schedule.every(({ rate }) => rate === 0)) return reporter.report(list, scheduleMessages.noLoad());
    return { kind: 'rates', source: '', schedule, steps: stepsOfSchedule(schedule) };
  },
);

/** `clients.<name>.arrivals`: when requests of an open-loop client arrive. */

import type { ArrivalName } from '../../engine/workload/arrival-kinds.ts';
import type { ArrivalSpec } from '../../engine/workload/client.ts';
import { oneKey } from '../decode/alternatives.ts';
import { quantity } from '../decode/quantity.ts';
import { randomGap } from '../decode/random-quantity.ts';
import { record, required, withDefault } from '../decode/record.ts';
import { knownAs, titled } from '../decode/setting.ts';
import { refine, type Shape } from '../decode/shape.ts';
import { DEFAULTS } from '../defaults.ts';
import { messages } from '../messages.ts';
import { type RecordingDraft, recordingShape } from './recording-shape.ts';
import { scheduleShape } from './schedule-shape.ts';

/** As decoded: recordings are not read yet. */
export type ArrivalDraft = Exclude<ArrivalSpec, { readonly kind: 'timestamps' }> | RecordingDraft;

/** A million a second is more than any client machine sends, and a day of it more than can be simulated. */
const rate = quantity('rate', { above: 0, max: 1e9 });
const lowRate = quantity('rate', { min: 0, max: 1e9 });

export const onOffShape = record('{rate: 100/s, on: 1min, off: 10s}', {
  rate: required(titled('load in a burst', rate), 'Poisson arrivals while on'),
  on: required(titled('burst length', randomGap), 'the length of each burst'),
  off: required(titled('pause between bursts', randomGap), 'the length of each pause between bursts'),
});

const diurnal = record('{low: 50/s, high: 400/s}', {
  low: required(titled('lowest load', lowRate), 'rate at the quietest time'),
  high: required(titled('peak load', rate), 'rate at the busiest time'),
  period: withDefault(quantity('duration', { min: 1_000 }), DEFAULTS.period, 'the time from one peak to the next'),
  peak: withDefault(quantity('duration'), DEFAULTS.peak, 'the time of the peak within the period'),
});

const kinds: Readonly<Record<ArrivalName, Shape<ArrivalDraft>>> = {
  poisson: knownAs(
    'rate rps qps tps arrivalRate requestRate requestsPerSecond throughput lambda exponential random interarrival interarrivalTime',
    refine(titled('offered load', rate), (perSecond): ArrivalDraft => ({ kind: 'poisson', rate: perSecond })),
  ),
  constant: knownAs(
    'constantArrivalRate fixed steady uniform deterministic',
    refine(titled('offered load', rate), (perSecond): ArrivalDraft => ({ kind: 'constant', rate: perSecond })),
  ),
  'on-off': knownAs(
    'bursty burst',
    refine(onOffShape, (value): ArrivalDraft => ({ kind: 'on-off', ...value })),
  ),
  diurnal: knownAs(
    'daily sine',
    refine(diurnal, (value, node, reporter): ArrivalDraft | undefined => {
      if (value.low <= value.high) return { kind: 'diurnal', ...value };
      return reporter.report(node.key ?? node, messages.lowAboveHigh());
    }),
  ),
  schedule: knownAs('stages ramp rampUp rampingArrivalRate steps spike phases', scheduleShape, {
    example: '[{rate: 10/s}, {at: 30s, rate: 50/s, over: 10s}]',
  }),
  timestamps: knownAs('trace replay', recordingShape('timestamps')),
  rates: recordingShape('rates'),
};

export const arrivalsShape: Shape<ArrivalDraft> = oneKey<ArrivalDraft>('kind of arrivals', kinds);

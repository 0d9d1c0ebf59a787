/** A release as far as it differs from the defaults. */

import type { Micros } from '../../../core/time.ts';
import { decodeDefault } from '../../../scenario/decode/record.ts';
import { printTiming } from '../../../scenario/format/timing-fields.ts';
import { printAlerts } from '../../../scenario/print/print-alerts.ts';
import { printLimit, printQuantity } from '../../../scenario/print/print-quantity.ts';
import { differing, type Mapping, mapping, unlessEmpty, type Written } from '../../../scenario/print/yaml-layout.ts';
import type { ServerAmount } from '../../../services/rollouts/rollout-spec.ts';
import type { ReleaseSpec, ReleaseStrategy } from '../releases/release.ts';
import { isGuided } from '../releases/release.ts';
import { preStopFor, ROLLING, revertAfterFor, usualTimes } from './compile-release.ts';
import { releaseShape } from './release-shape.ts';

const duration = (value: number): string => printQuantity('duration', value);
const share = (value: number): string => printQuantity('share', value);
const count = (value: number): string => printQuantity('integer', value);
const amount = (value: ServerAmount): string => ('share' in value ? share(value.share) : count(value.value));

const defaults = (text: string) => decodeDefault(releaseShape, `{at: 0s, ${text}}`);
const strategies = {
  rolling: defaults('strategy: rolling'),
  'blue-green': defaults('strategy: blue-green'),
  canary: defaults('strategy: canary'),
};
const usualDefect = defaults('bad: {}');

const printStrategy = (strategy: ReleaseStrategy): Written => {
  const standard = strategies[strategy.kind]().value.strategy?.value;
  const of = <K extends string>(key: K, write: (value: never) => Written) => {
    const [value, usual] = [strategy, standard].map((each) => (each as unknown as Record<K, never>)[key]);
    return [key, value === undefined ? undefined : differing(value, usual, write)] as const;
  };
  const options = mapping(
    of('steps', (steps: readonly { share: number; for: number }[]) =>
      steps.map((step) => mapping(['share', share(step.share)], ['for', duration(step.for)])),
    ),
    of('trafficRouting', String),
    of('surge', amount),
    of('unavailable', amount),
    of('keep', duration),
  );
  return options.fields.length === 0 ? strategy.kind : mapping([strategy.kind, options]);
};

const printDefect = (release: ReleaseSpec): Mapping | undefined => {
  const { bad } = release;
  const usual = usualDefect().value.bad;
  if (bad === undefined || usual === undefined) return undefined;
  return mapping(
    ['errors', differing(bad.errors, usual.errors, share)],
    ['load', differing(bad.load, usual.load, count)],
    ['after', differing(bad.after, usual.after, duration)],
    ['keys', differing(bad.keys, usual.keys, share)],
    ['chance', bad.chance === undefined ? undefined : share(bad.chance)],
    [
      'revertAfter',
      differing(bad.revertAfter ?? Number.POSITIVE_INFINITY, revertAfterFor(release), (time) =>
        printLimit('duration', time),
      ),
    ],
  );
};

export const printRelease = (release: ReleaseSpec, discovery: Micros): Mapping => {
  if (!isGuided(release)) {
    const { batch, pause } = release;
    return mapping(
      ...printTiming(release),
      ['batch', count(batch)],
      ['pause', pause === 0 ? undefined : duration(pause)],
      ['bad', printDefect(release)],
    );
  }
  const { strategy, minReady, progressDeadline, preStop, analysis } = release;
  return mapping(
    ...printTiming(release),
    ['strategy', differing(strategy, ROLLING, printStrategy)],
    ['minReady', differing(minReady, usualTimes.minReady().value, duration)],
    ['progressDeadline', differing(progressDeadline, usualTimes.progressDeadline().value, duration)],
    ['preStop', differing(preStop, preStopFor(discovery), duration)],
    ['analysis', analysis && unlessEmpty(printAlerts(analysis))],
    ['bad', printDefect(release)],
  );
};

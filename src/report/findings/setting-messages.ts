/** The words for the settings among the causes. */

import { METRIC_WORDS } from '../../algorithms/autoscaling/parts/metric.ts';
import type { IdleAutoscaler, SettingCause } from '../../engine/measure/causes/measured-causes.ts';
import { FINAL_FAILURES } from '../../engine/measure/causes/measured-causes.ts';
import type { MechanismAction } from '../../engine/measure/causes/watch-mechanisms.ts';
import { type CounterfactualBasis, outcomeText, unlessClose } from './cause-messages.ts';
import { roughPercent } from './rounding.ts';

/** Each takes the name of the service or the rule. */
const ACTIONS: Readonly<Partial<Record<MechanismAction, (subject: string) => string>>> = {
  'at maximum': (service) => `${service} stood at its maximum`,
  'below target': (service) => `${service} stayed below its target`,
  'above target': (service) => `${service} scaled out too late`,
  'scaled in': (service) => `${service} had scaled in`,
  'futile repair': () => 'its actions ended no fault',
  retry: () => 'calls were retried',
  hedge: (service) => `calls to ${service} were hedged`,
  unhealthy: (service) => `servers of ${service} failed their checks`,
  ejected: (service) => `servers of ${service} were ejected`,
  'breaker-refused': (service) => `it refused calls to ${service}`,
};

/** A longer mapping is cut after its first keys. */
const VALUE_LENGTH_MAX = 90;
/** A brief table leaves out a longer value, and has a longer change in words. */
const BRIEF_LENGTH_MAX = 30;

const shortValue = (value: string): string =>
  value.length > VALUE_LENGTH_MAX ? `${value.slice(0, VALUE_LENGTH_MAX).replace(/, [^,]*$/, ',')} …` : value;

/** The new values. They have the ends of their keys, unless only the one named key changes. */
function changeText({ values, changedValues }: SettingCause): string {
  const changes = Object.entries(changedValues);
  if (changes.length === 1 && Object.hasOwn(values, changes[0][0])) return shortValue(changes[0][1]);
  return [...new Set(changes.map(([path, value]) => `${path.split('.').at(-1)}: ${shortValue(value)}`))].join(', ');
}

/** Its keys and values, what it did, the values that were tried, and their result. */
export function settingCells(setting: SettingCause, basis: CounterfactualBasis, isBrief: boolean): string[] {
  const { values, activity, relaxed, isClose, lowersAvailability } = setting;
  // A system that recovers, or keeps its data, may still lose many requests.
  const hasRest = !relaxed.collapses && (lowersAvailability || basis.measure === FINAL_FAILURES.requests);
  const change = changeText(setting);
  const failed = roughPercent(1 - relaxed.availability);
  const rest = !hasRest
    ? ''
    : lowersAvailability
      ? `, but failed requests rise to ${failed}`
      : `; ${failed} of all requests fail`;
  return [
    Object.entries(values)
      .map(
        ([key, value]) =>
          `${key.replace(/^(services|clients)\./, '')}${isBrief && value.length > BRIEF_LENGTH_MAX ? '' : `: ${shortValue(value)}`}`,
      )
      .join(', '),
    (!isBrief && activity && ACTIONS[activity.action]?.(activity.subject)) || '',
    isBrief && change.length > BRIEF_LENGTH_MAX ? setting.change : change,
    unlessClose(outcomeText(relaxed, basis) + rest, isClose),
  ];
}

export function idleAutoscalerSentence({ service, metric, peak, target }: IdleAutoscaler): string {
  const { name, format } = METRIC_WORDS[metric];
  return `The autoscaler of ${service} added no server: ${metric === 'cpu' ? 'CPU' : name} at most ${format(peak)}, target ${format(target)}.`;
}

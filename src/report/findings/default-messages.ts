/** The words for the defaults that decide an answer, and for those that only acted. */

import type {
  ActiveDefault,
  DecidingDefault,
  OtherDefault,
  RunAnswer,
  TestedDefaults,
} from '../../engine/measure/defaults-result.ts';
import { movesLatency, movesLoss } from '../../simulation/compare/defaults/judge-defaults.ts';
import { formatSeconds } from '../format.ts';
import type { ReportTable } from '../table.ts';
import { digits, roughCount, roughPercent } from './rounding.ts';

export const DEFAULT_LABEL = 'Default';

/** Further keys are counted. result.json has them all. */
const KEYS_MAX = 3;

const withSpacedUnit = (value: string): string => value.replace(/^[\d.]+(?=[a-zA-Z%]+$)/, '$& ');

/** `retry budget 20 % (users.retry.budget)`. */
function defaultText({ name, values }: ActiveDefault): string {
  const keys = Object.keys(values).map((path) => path.replace(/^(services|clients)\./, ''));
  const listed = [...keys.slice(0, KEYS_MAX), ...(keys.length > KEYS_MAX ? [`${keys.length - KEYS_MAX} more`] : [])];
  const distinct = [...new Set(Object.values(values))].map(withSpacedUnit);
  return `${name} ${distinct.join(' or ')} (${listed.join(', ')})`;
}

const lostShare = ({ lost, requests = 1 }: RunAnswer): string => (lost === 0 ? 'none' : roughPercent(lost / requests));

const latencyText = (seconds = 0): string => formatSeconds(digits(seconds, 2));

function lossText({ withDefault, withAlternative }: DecidingDefault): string {
  const bound = withAlternative.isLowerBound ? 'at least ' : '';
  if (withDefault.requests !== undefined)
    return `${lostShare(withAlternative)} fail instead of ${lostShare(withDefault)}`;
  const [before, after] = [withDefault, withAlternative].map(({ lost }) => roughCount(digits(lost, 2)));
  return `${bound}${after} requests fail in an incident instead of ${before}`;
}

function basisText({ seed, samples }: DecidingDefault): string {
  if (samples === undefined) return `seed ${seed}`;
  return `${samples.count} ${samples.count === 1 ? 'sample' : 'samples'} of “${samples.of}”`;
}

/** Without a full stop. `variant`: the name of the variant that was run again. */
export function decidingText(deciding: DecidingDefault, variant?: string): string {
  const { values, alternative, withDefault, withAlternative } = deciding;
  const key = Object.keys(values)[0].split('.').at(-1);
  const latencies = `${latencyText(withAlternative.meanLatency)} instead of ${latencyText(withDefault.meanLatency)}`;
  const effects = [
    movesLoss(deciding) && lossText(deciding),
    movesLatency(deciding) && `the mean latency is ${latencies}`,
  ];
  const basis = [variant, basisText(deciding)].filter(Boolean).join(', ');
  return `${defaultText(deciding)}: with “${key}: ${alternative}”, ${effects.filter(Boolean).join(', and ')} (${basis})`;
}

const EFFECTS: Readonly<Record<OtherDefault['effect'], string>> = {
  none: 'moves the answer by a fifth at most',
  smaller: 'a smaller effect',
  untested: 'not tested',
};

/** How often each default acted. A count alone says little about the answer, so only the full report has them. */
export function countsTable({ deciding, others }: TestedDefaults): ReportTable {
  const row = (each: ActiveDefault, effect: string): string[] => [
    defaultText(each),
    each.counter,
    roughCount(each.count),
    effect,
  ];
  return {
    columns: [
      { title: 'Default that acted', kind: 'text' },
      { title: 'Counter', kind: 'text' },
      { title: 'Mean count', kind: 'number' },
      { title: 'Experiment', kind: 'text' },
    ],
    rows: [...deciding.map((each) => row(each, 'decides')), ...others.map((each) => row(each, EFFECTS[each.effect]))],
  };
}

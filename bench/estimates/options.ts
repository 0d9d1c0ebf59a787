/** The command line of the campaign. */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { PLANTED_ERRORS, type PlantedError } from './planted-errors.ts';

export interface Options {
  /** `--first 1 --scenarios 261`, or `--only 7,12`. */
  readonly numbers: readonly number[];
  /** With `--only`, every comparison is printed and every scenario is written. Otherwise only those that miss or fail. */
  readonly showsAll: boolean;
  readonly jobs: number;
  /** `--effort 4` gives each reference four times as many runs. */
  readonly effort: number;
  /** `--timeout`: the limit on the wall time of one estimate. */
  readonly timeoutSeconds: number;
  /** `--cache FILE` keeps the references, and `--references-only` makes no estimates. */
  readonly cache: string | undefined;
  readonly referencesOnly: boolean;
  /** `--plant ID` or `--plant all`. */
  readonly planted: readonly PlantedError[];
  /** The folder for scenario files. */
  readonly out: string;
}

function count(flag: string, text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new RangeError(`--${flag} takes a whole number from 1 on, not "${text}"`);
  return Number(text);
}

/** Throws for a bad command line. */
export function parseOptions(args: string[]): Options {
  const { values } = parseArgs({
    args,
    options: {
      scenarios: { type: 'string', default: '261' },
      first: { type: 'string', default: '1' },
      only: { type: 'string' },
      jobs: { type: 'string', default: String(availableParallelism()) },
      effort: { type: 'string', default: '1' },
      timeout: { type: 'string', default: '900' },
      cache: { type: 'string' },
      'references-only': { type: 'boolean', default: false },
      plant: { type: 'string' },
      out: { type: 'string', default: 'reports/estimates' },
    },
  });
  const planted = PLANTED_ERRORS.filter(({ id }) => values.plant === id || values.plant === 'all');
  if (values.plant !== undefined && planted.length === 0)
    throw new RangeError(`--plant takes all or one of: ${PLANTED_ERRORS.map(({ id }) => id).join(', ')}`);
  const range = Array.from(
    { length: count('scenarios', values.scenarios) },
    (_, i) => count('first', values.first) + i,
  );
  return {
    numbers: values.only?.split(',').map((text) => count('only', text)) ?? range,
    showsAll: values.only !== undefined,
    jobs: count('jobs', values.jobs),
    effort: count('effort', values.effort),
    timeoutSeconds: count('timeout', values.timeout),
    cache: values.cache,
    referencesOnly: values['references-only'],
    planted,
    out: values.out,
  };
}

/** The command line of `fivenines compare`. */

import { USUAL_BUDGET } from '../../../simulation/compare/remedies/search.ts';
import { CHART_FORMATS } from '../../files/write-charts.ts';
import { METHOD_OPTION } from '../parts/method-option.ts';
import type { ArgumentsOf } from '../parts/options.ts';
import { flag, PAGE_OPTION, PLUGIN_OPTION, SKIP_OPTIONS } from '../parts/options.ts';
import { PLOT_OPTION } from '../parts/plot-option.ts';
import { QUEUE_OPTION } from '../parts/queueing.ts';
import { RECORD_OPTIONS } from '../parts/record-options.ts';
import { SHARD_OPTION, type ShardArguments } from '../parts/sharding.ts';

export interface CompareArguments extends ArgumentsOf<typeof COMPARE_OPTIONS>, ShardArguments {
  file: string;
  /** Further scenarios. */
  more?: string[];
}

/** Where `--until` gives up by default. */
export const USUAL_MAX_RUNS = 1000;

export const COMPARE_OPTIONS = {
  vary: {
    array: true,
    string: true,
    nargs: 1,
    default: [] as string[],
    describe:
      "A setting and the values to compare: path=a,b,c, path=lo..hi:n for n evenly spaced values, or path=lo..hi to search counts or rates for where the file's goal is met. Repeatable; all combinations run. If the file's compare.vary has the same path, these values replace its values; its other paths are still varied",
  },
  change: {
    array: true,
    string: true,
    nargs: 1,
    describe:
      '[NAME:]path=value; repeatable. Try each change alone against the unchanged scenario, and rank them by downtime ' +
      'saved and cost added. Flags with the same NAME form one change. A NAME that contains = needs double quotes',
  },
  algorithms: {
    string: true,
    describe:
      'A folder with a file or a subfolder for each student, whose code exports one function: pick, scale or evict. Each becomes a variant, and those that miss an expectation rank last (executes their code)',
  },
  budget: {
    string: true,
    describe: `With nothing named to compare: the work for finding remedies, in times one run of the scenario [${USUAL_BUDGET}]. With variants and no runs: the work for added seeds, in times the default`,
  },
  metrics: {
    string: true,
    describe: 'Metrics to rank by, such as p99,throughput [from the scenario, or availability and latency]',
  },
  runs: {
    string: true,
    describe:
      'Number of seeds, the same for every variant [from the scenario, or 5 to 80 until the verdicts are clear]',
  },
  seed: {
    string: true,
    describe: 'Seed of the first run; seeds are consecutive [from the scenario]',
  },
  until: {
    string: true,
    describe: "Add seeds until every variant's 95 % interval is this narrow: 'availability.time ± 0.01%'",
  },
  ...METHOD_OPTION,
  precision: {
    string: true,
    describe:
      "With the method incidents: the margin of error of each variant's availability, as a number of nines (99.9 % is 3) [0.1]",
  },
  'max-runs': { string: true, describe: `Maximum number of seeds for --until [${USUAL_MAX_RUNS}]` },
  jobs: { string: true, describe: 'Number of worker threads; does not affect the result [all cores]' },
  set: {
    array: true,
    string: true,
    nargs: 1,
    default: [] as string[],
    describe: 'Override a scenario value in all variants, as path=value; repeatable',
  },
  out: { string: true, describe: 'Output folder [reports/compare/<file name>]' },
  report: {
    boolean: true,
    default: true,
    describe: 'Write the report and the finished runs (--no-report writes no files)',
  },
  ...PAGE_OPTION,
  charts: {
    string: true,
    describe: `Also write each chart as ${CHART_FORMATS.join(', ')} (comma-separated) [svg,csv,spec]`,
  },
  ...PLOT_OPTION,
  ...RECORD_OPTIONS,
  ...PLUGIN_OPTION,
  ...SKIP_OPTIONS,
  resume: flag('Reuse the finished runs of an earlier or interrupted command'),
  ...SHARD_OPTION,
  ...QUEUE_OPTION,
  full: { boolean: true, describe: 'Print the intervals, every column and the method, instead of about 30 lines' },
  json: flag('Print comparison.json to standard output'),
  csv: flag('Print values.csv to standard output'),
  force: flag('Run a scenario that would otherwise be refused as too expensive to simulate'),
} as const;

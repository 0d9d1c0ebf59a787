/** The command line of `fivenines compare`. */
import { CHART_FORMATS } from '../../node/write-report.ts';
import { PAGE_OPTION, PLUGIN_OPTION, type PluginArguments } from '../options.ts';
import { QUEUE_OPTION, type QueueArguments } from '../queueing.ts';
import { SHARD_OPTION, type ShardArguments } from '../sharding.ts';

export interface CompareArguments extends PluginArguments, ShardArguments, QueueArguments {
  file: string;
  vary: string[];
  /** Absent in the shards of earlier releases. */
  change?: string[];
  charts?: string | string[];
  metrics?: string | string[];
  runs?: string | string[];
  seed?: string | string[];
  until?: string | string[];
  maxRuns?: string | string[];
  jobs?: string | string[];
  set: string[];
  out?: string | string[];
  skip: boolean;
  resume: boolean;
  json: boolean;
  csv: boolean;
  page: boolean;
  force: boolean;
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
      'path=a,b,c or path=lo..hi:n, any number of times: all combinations. Replaces what the file varies at that ' +
      'path, and adds to its other axes',
  },
  change: {
    array: true,
    string: true,
    nargs: 1,
    describe:
      '[NAME:]path=value, any number of times: try each change alone against the baseline, and rank them by downtime ' +
      'saved and cost added. Flags with the same NAME form one change',
  },
  metrics: { string: true, describe: 'What to rank by, comma-separated [the file says, or the usual ones]' },
  runs: { string: true, describe: 'Seeds, the same for every variant [the scenario says how many]' },
  seed: {
    string: true,
    describe: 'The first seed; the others count up, so 1 and 2 share all seeds but one [the scenario says which]',
  },
  until: {
    string: true,
    describe: "Add seeds until every variant's 95 % interval is as narrow: 'availability.time ± 0.01%'",
  },
  'max-runs': { string: true, describe: `Seeds at which --until gives up [${USUAL_MAX_RUNS}]` },
  jobs: { string: true, describe: 'Worker threads [all cores]; the result does not depend on it' },
  set: {
    array: true,
    string: true,
    nargs: 1,
    default: [] as string[],
    describe: 'Override a value in all variants: path=value, any number of times',
  },
  out: { string: true, describe: 'Folder to write to [reports/compare/<name of the file>]' },
  ...PAGE_OPTION,
  charts: {
    string: true,
    describe: `Also write each chart as ${CHART_FORMATS.join(', ')} (comma-separated) [all but png]`,
  },
  ...PLUGIN_OPTION,
  skip: {
    boolean: true,
    default: true,
    describe: 'Skip simulated time where that is possible (--no-skip: simulate every second)',
  },
  resume: { boolean: true, default: false, describe: 'Keep the finished runs of an earlier call' },
  ...SHARD_OPTION,
  ...QUEUE_OPTION,
  json: { boolean: true, default: false, describe: 'comparison.json on standard output' },
  csv: { boolean: true, default: false, describe: 'values.csv on standard output' },
  force: { boolean: true, default: false, describe: 'Run even if the estimate says that it takes far too long' },
} as const;

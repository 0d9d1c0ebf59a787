/** The options of the functions `run` and `compare`. Each is named like its flag, in camel case. */
import type { TableName } from '../../simulation/records/tables.ts';
import type { CommandProgress } from '../commands/parts/progress.ts';

/** A value as a scenario file has it. Quantities are strings with a unit, such as `'150ms'`. */
export type SettingValue = string | number | boolean | object | null;

/** Values by their path in the scenario: `{ 'services.web.instances': 4 }`. */
export type SettingsByPath = Readonly<Record<string, SettingValue>>;

/** The options that `run` and `compare` share. */
export interface CommonCallOptions {
  /** Replaces values of the scenario: `{ 'services.web.instances': 4, duration: '10min' }`. It also takes `path=value` texts, such as the `settings` of a remedy. */
  readonly set?: SettingsByPath | readonly string[];
  /** The number of runs, one for each seed. Default: the scenario's. */
  readonly runs?: number;
  /** The seed of the first run; further seeds count up. Default: the scenario's. */
  readonly seed?: number;
  /** Whether to simulate whole runs or a sample of the incidents. Default: `auto`, which chooses by the scenario. */
  readonly method?: 'auto' | 'sequential' | 'incidents';
  /** The wanted margin of the availability in nines, such as 0.1. `compare` takes it only with the method `incidents`. */
  readonly precision?: number;
  /** The most runs that `precision` of `run`, or `until` of `compare`, may use. Default: 1,000. */
  readonly maxRuns?: number;
  /** The number of threads, which does not affect the result. Default: one for each core. */
  readonly jobs?: number;
  /** The paths of plug-ins. Each call loads them anew, and other calls do not see them. */
  readonly plugin?: string | readonly string[];
  /** `false` simulates every second. Default: idle time is skipped. */
  readonly skip?: boolean;
  /** Whether to extrapolate the steady periods of busy services. Default: only in long runs. */
  readonly fastForward?: boolean;
  /** Accepts a scenario that would be refused as too expensive. */
  readonly force?: boolean;
  /** The folder for the report and the finished runs. Default: none is written, as with `--no-report`. */
  readonly out?: string;
  /** With `out`: `false` writes only the data files. */
  readonly page?: boolean;
  /** With `out`: also writes each chart in these formats. */
  readonly charts?: readonly ('svg' | 'png' | 'pdf' | 'csv' | 'spec')[];
  /** With `out`: writes the rows behind the metrics to `records/` as CSV. No time is skipped. `startRun` gives rows without files. */
  readonly records?: boolean;
  /** Like `records`, for these tables only. */
  readonly recordsOnly?: readonly TableName[];
  /** The largest size of the records of all runs, such as `'50GB'`, or `'unlimited'`. Default: 10 GiB. */
  readonly recordsLimit?: string;
  /** With `out`: reuses the finished runs of an earlier call or command. */
  readonly resume?: boolean;
  /** With `out`: the URL of the Redis server through which `fivenines worker` processes make the runs. */
  readonly queue?: string;
  /**
   * Stops the work as Ctrl-C does. The call then returns the best answer so far, which has `interrupted` if runs are missing. If there is
   * none yet, it rejects with the signal's reason.
   */
  readonly signal?: AbortSignal;
  /** Called as the work advances. An error that it throws stops and rejects the call. */
  readonly onProgress?: (progress: CommandProgress) => void;
  /** Called with each line that the command would write to standard error, such as a warning, and each line that a plug-in prints. */
  readonly onNotice?: (line: string) => void;
}

/** The options of `run`. */
export interface RunCallOptions extends CommonCallOptions {
  /** A limit of wall-clock time, such as `'2min'`. The call then returns the best answer so far, marked by `interrupted` or `rough`, and rejects if there is none. */
  readonly time?: string;
  /** The most work for finding the causes of losses and the deciding defaults, in times that of the runs. 0 makes no experiment. Default: 1. */
  readonly causeBudget?: number;
  /** The failure cycles that each run adds by importance sampling. Default: the scenario's. */
  readonly rareEvents?: number;
  /** Whether to add such cycles if no run met an overlap of faults that would dominate the downtime. Default: `true`. */
  readonly autoRareEvents?: boolean;
  /** Makes every run twice, and rejects if the two differ. */
  readonly verifyDeterminism?: boolean;
  /** The seed of the run that the timeline and the trace show. Default: the first. */
  readonly timelineSeed?: number;
  /** The file for the trace of that run, which is written even without `out`: `.jsonl`, or `.json` for Perfetto. */
  readonly trace?: string;
  /** The simulated time at which the trace starts, such as `'3h12min'`. Default: the start of the warm-up. */
  readonly traceFrom?: string;
  /** The simulated time at which the trace ends. Default: the end of the run. */
  readonly traceTo?: string;
  /** The largest size of the trace, such as `'50MB'`, or `'unlimited'`. Default: the most that a browser can open. */
  readonly traceLimit?: string;
}

/** The options of `compare`. */
export interface CompareCallOptions extends CommonCallOptions {
  /** The values to compare, by path; all combinations run. A range such as `'50ms..250ms:5'` stands for evenly spaced values, and `'2..200'` is searched for the boundary of the goal. */
  readonly vary?: Readonly<Record<string, readonly SettingValue[] | string>>;
  /** Changes to try one at a time against the unchanged scenario, by name: `{ larger: { 'services.web.instances': 6 } }`. */
  readonly change?: Readonly<Record<string, SettingsByPath>>;
  /** A folder of files that export `pick`, `scale` or `evict`. Each becomes a variant. */
  readonly algorithms?: string;
  /** The work for a search for remedies, in times one `run` of the scenario. With variants: the work for added seeds, in times the default. */
  readonly budget?: number;
  /** The metrics to rank by. Default: the scenario's, or availability and latency. */
  readonly metrics?: readonly string[];
  /** Adds seeds until every variant's 95 % interval is this narrow: `'availability.time ± 0.01%'`. */
  readonly until?: string;
  /** With `out`: further charts of one metric against another, each as `'X,Y'`. */
  readonly plot?: readonly string[];
}

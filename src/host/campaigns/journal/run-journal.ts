/** The finished runs of `fivenines run` in the journal of its folder. */
import type { Override } from '../../../scenario/parse-scenario.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { FinishedRun } from '../../../simulation/assemble-result.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { seedsOf } from '../run/simulate-all.ts';
import { type FinishedRuns, openFinishedRuns, type Simulator, scenarioKeys } from './finished-runs.ts';

export interface RunJournalOptions extends Simulator {
  readonly folder: OutputFolder;
  readonly scenario: Scenario;
  /** The overrides from the command line, except those that select the seeds. */
  readonly overrides: readonly Override[];
  readonly timelineSeed: number;
  /** Whether to take up what is there. */
  readonly resume: boolean;
  /** The seeds of this call. Default: all of the scenario's. */
  readonly seeds?: readonly number[];
  /** Journals of shards, to be taken up as well. */
  readonly shards?: readonly string[];
}

export interface RunJournal extends Omit<FinishedRuns<FinishedRun>, 'find' | 'has' | 'append'> {
  readonly file: string;
  /** Taken up, by seed. */
  readonly known: ReadonlyMap<number, FinishedRun>;
  /** How many runs of this call are there, taken up or not. */
  readonly there: number;
  append(run: FinishedRun): void;
}

export function openRunJournal(options: RunJournalOptions): RunJournal {
  const { folder, scenario, version, engine, overrides, plugins, skip, timelineSeed, resume, shards } = options;
  const name = 'runs.jsonl';
  const [key] = scenarioKeys([scenario], options);
  const settings = JSON.stringify([overrides, plugins, skip]);
  const { sha256 } = scenario;
  const { find, has, append, ...rest } = openFinishedRuns<FinishedRun>({
    folder,
    name,
    about: { fivenines: 'runs', version, engine, sha256, settings, timelineSeed },
    keys: [key],
    // A run with its timeline is stored separately from the same run without one, because the report needs the timeline.
    nameOf: ({ result }) => nameOf(result.seed, result.timeline !== undefined),
    resume,
    shards,
  });
  const known = new Map<number, FinishedRun>();
  let there = 0;
  for (const seed of options.seeds ?? seedsOf(scenario)) {
    const name = nameOf(seed, seed === timelineSeed);
    if (has(key, name)) there++;
    const run = find(key, name);
    if (run !== undefined) known.set(seed, run);
  }
  return {
    ...rest,
    file: folder.pathOf(name),
    known,
    there,
    append: ({ result, wallSeconds }) => append(key, { result, wallSeconds }),
  };
}

const nameOf = (seed: number, timeline: boolean): string => (timeline ? `${seed} with its timeline` : `${seed}`);

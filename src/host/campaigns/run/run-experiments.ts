/** Makes the experiments of a search for causes, or those on defaults, on worker threads. It starts none if the search needs no experiment. */

import type { ExperimentSearch, ExperimentTask } from '../../../simulation/causes/run-experiment.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { openFinishedRuns, type Simulator, scenarioKeys, simulatorKey } from '../journal/finished-runs.ts';
import { openWorkerPool } from '../threads/worker-pool.ts';
import { simulateModule } from './simulate-all.ts';
import type { ExperimentOrder, TimedExperiment } from './simulate-worker.ts';

export interface ExperimentOptions extends Simulator {
  readonly jobs: number;
  /** Aborting it discards the experiments in progress. The search then has those that had finished. */
  readonly signal: AbortSignal;
  /** The folder of causes.jsonl, and whether to take up what it has. Absent: no journal is kept. */
  readonly journal?: { readonly folder: OutputFolder; readonly resume: boolean };
  /** Before each round, with the number of its experiments. */
  readonly onRound?: (count: number) => void;
  /** After each experiment, with those of all rounds so far. */
  readonly onProgress?: (finished: number, planned: number) => void;
}

export async function runExperiments<Task extends ExperimentTask>(
  search: ExperimentSearch<Task>,
  options: ExperimentOptions,
): Promise<void> {
  const { jobs, plugins, signal, skip, version, engine, onProgress } = options;
  const rounds = search.rounds();
  let round = rounds.next();
  if (round.done || signal.aborted) return;
  const key = simulatorKey(options);
  const journal =
    options.journal &&
    openFinishedRuns<TimedExperiment & { readonly run: string }>({
      folder: options.journal.folder,
      name: 'causes.jsonl',
      resume: options.journal.resume,
      keys: [key],
      about: { fivenines: 'causes', version, engine },
      nameOf: ({ run }) => run,
    });
  const pool = openWorkerPool<ExperimentOrder, TimedExperiment>(simulateModule, {
    threads: jobs,
    plugins,
    sharesThreads: true,
  });
  let finished = 0;
  let planned = 0;
  const make = async (experiment: Task): Promise<void> => {
    const { scenario, seed, measure, eventsMax, earlyEnd, thinned } = experiment;
    const thinning = thinned === undefined ? '' : ` thinned ${thinned.reduced?.share ?? 1}`;
    const run = `${scenarioKeys([scenario], options)[0]} ${seed} ${measure} ${eventsMax}${thinning}`;
    const name = `an experiment with seed ${seed}`;
    const outcome =
      journal?.find(key, run) ??
      (await pool.run({ experiment: { scenario, seed, measure, eventsMax, earlyEnd, thinned }, skip }, name).answer);
    if (signal.aborted) return;
    journal?.append(key, { ...outcome, run });
    search.record(experiment, outcome);
    onProgress?.(++finished, planned);
  };
  const aborted = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
  try {
    for (; !round.done && !signal.aborted; round = rounds.next()) {
      planned += round.value.length;
      options.onRound?.(round.value.length);
      onProgress?.(finished, planned);
      await Promise.race([aborted, Promise.all(round.value.map(make))]);
    }
  } finally {
    await pool.close();
  }
}

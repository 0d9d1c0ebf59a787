/** Makes the runs of a search for remedies on worker threads, which stay warm from round to round. */

import { CauseSearch } from '../../../simulation/causes/cause-search.ts';
import type { RunSearch, WantedRun } from '../../../simulation/compare/remedies/search-by-runs.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { openFinishedRuns, type Simulator, scenarioKeys, simulatorKey } from '../journal/finished-runs.ts';
import { runExperiments } from '../run/run-experiments.ts';
import { openWorkerPool } from '../threads/worker-pool.ts';
import { compareModule } from './compare-all.ts';
import type { CompareAnswer, CompareTask } from './compare-worker.ts';

export interface RemedyRunOptions extends Simulator {
  readonly jobs: number;
  readonly signal: AbortSignal;
  /** The folder of remedies.jsonl, and whether to take up what it has. */
  readonly journal?: { readonly folder: OutputFolder; readonly resume: boolean };
  /** After each run, with the runs of all rounds so far. */
  readonly onProgress?: (finished: number, planned: number) => void;
}

/** Returns false if the signal interrupted it. The search then has the runs that had finished. */
export async function runRemedySearch(search: RunSearch, options: RemedyRunOptions): Promise<boolean> {
  const { jobs, plugins, signal, skip, version, engine, onProgress } = options;
  // The candidates are not known in advance, so all runs share one key, and their names tell the scenarios apart.
  const key = simulatorKey(options);
  const journal = openFinishedRuns<CompareAnswer & { readonly run: string }>({
    folder: options.journal?.folder,
    name: 'remedies.jsonl',
    resume: options.journal?.resume ?? false,
    keys: [key],
    about: { fivenines: 'remedies', version, engine },
    nameOf: ({ run }) => run,
  });
  const pool = openWorkerPool<CompareTask, CompareAnswer>(compareModule, {
    threads: jobs,
    plugins,
    sharesThreads: true,
  });
  let finished = 0;
  let planned = 0;
  const make = async (wanted: WantedRun): Promise<void> => {
    const { scenario, seed, isExamined } = wanted;
    const run = `${scenarioKeys([scenario], options)[0]} ${seed}`;
    const answer =
      journal.find(key, run) ??
      (await pool.run({ scenario, seed, skip, diagnoses: true, isExamined }, `the run with seed ${seed}`).answer);
    if (signal.aborted) return;
    journal.append(key, { ...answer, run });
    search.record(wanted, answer);
    onProgress?.(++finished, planned);
  };
  const aborted = new Promise<void>((resolve) => signal.addEventListener('abort', () => resolve(), { once: true }));
  try {
    for (const round of search.rounds()) {
      if (round instanceof CauseSearch) await runExperiments(round, options);
      else if (!signal.aborted) {
        planned += round.length;
        await Promise.race([aborted, Promise.all(round.map(make))]);
      }
      if (signal.aborted) return false;
    }
    return true;
  } finally {
    await pool.close();
  }
}

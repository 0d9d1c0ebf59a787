/** Adds the defaults that decide it to a comparison. An interruption, or a plug-in that fails only in an experiment, keeps the comparison. */

import type { TestedDefaults, TriedDefault } from '../../../engine/measure/defaults-result.ts';
import { assembleComparison, type ComparedRun } from '../../../simulation/compare/assemble-comparison.ts';
import type { Comparison } from '../../../simulation/compare/comparison.ts';
import type { CountedVariant } from '../../../simulation/compare/defaults/choose-defaults.ts';
import {
  type CountedRun,
  type DefaultTrial,
  DefaultTrials,
} from '../../../simulation/compare/defaults/default-trials.ts';
import { compareLeaders, planRepetition } from '../../../simulation/compare/defaults/repeat-comparison.ts';
import { testSampledDefaults } from '../../../simulation/compare/defaults/sampled-defaults.ts';
import type { RemedySubject } from '../../../simulation/compare/remedies/subject.ts';
import type { Estimation } from '../../../simulation/shortcuts/incidents/summarize/estimation.ts';
import { compareAll } from '../../campaigns/compare/compare-all.ts';
import { followOnWorkers } from '../../campaigns/run/estimate-all.ts';
import { runExperiments } from '../../campaigns/run/run-experiments.ts';
import { type CompareCall, workerOptions } from './run-variants.ts';

type Variant = CountedVariant<ComparedRun & CountedRun>;

async function withDefaults(
  { progress }: CompareCall,
  comparison: Comparison,
  test: () => Promise<TestedDefaults | undefined>,
): Promise<Comparison> {
  if (comparison.interrupted) return comparison;
  try {
    const defaults = await test();
    return defaults === undefined ? comparison : { ...comparison, defaults };
  } catch (error) {
    const [reason] = (error instanceof Error ? error.message : String(error)).split('\n');
    const { scenario } = comparison;
    const warnings = [...(scenario.warnings ?? []), `The search for deciding defaults stopped early: ${reason}`];
    return { ...comparison, scenario: { ...scenario, warnings } };
  } finally {
    progress.end();
  }
}

/** `subjects`: by variant of `runs`. A search for remedies passes only its unchanged scenario. */
export function withDefaultsOfRuns(
  call: CompareCall,
  comparison: Comparison,
  subjects: readonly RemedySubject[],
  runs: readonly ComparedRun[],
): Promise<Comparison> {
  const ordered = runs.toSorted((a, b) => a.seed - b.seed);
  const variants = subjects.map(
    (subject, variant): Variant => ({
      subject,
      runs: ordered.flatMap(({ defaults, events = 0, ...run }) =>
        run.variant === variant && defaults !== undefined ? { ...run, defaults, events } : [],
      ),
    }),
  );
  const isRepeatable = variants.length > 1 && !comparison.axes.some(({ isSearched }) => isSearched);
  return withDefaults(call, comparison, async () => {
    const search = new DefaultTrials(variants);
    if (search.trials.length === 0) return undefined;
    await runExperiments(search, workerOptions(call, 'defaults'));
    for (const trial of isRepeatable ? search.moving() : [])
      trial.leaders = await repeatedLeaders(call, comparison, variants, trial);
    return search.results();
  });
}

async function repeatedLeaders(
  { args, plan, label, signal, progress }: CompareCall,
  comparison: Comparison,
  variants: readonly Variant[],
  trial: DefaultTrial,
): Promise<TriedDefault['leaders']> {
  const repetition = signal.aborted ? undefined : planRepetition(comparison, variants, trial);
  if (repetition === undefined) return undefined;
  const { changed, seeds } = repetition;
  const scenarios = variants.map(({ subject }, variant) => changed[variant] ?? subject.scenario);
  progress.nextStage(`${label}, ${trial.chosen.active.name}`, seeds.length * variants.length, 1);
  const { runs, interrupted } = await compareAll({
    scenarios,
    seeds,
    seedCounts: changed.map((scenario) => (scenario === undefined ? 0 : seeds.length)),
    jobs: plan.jobs,
    plugins: plan.plugins,
    skip: args.skip,
    signal,
    known: () => undefined,
    onProgress: progress.update,
  });
  if (interrupted) return undefined;
  const kept = variants.flatMap((each, variant) =>
    changed[variant] === undefined ? each.runs.filter(({ seed }) => seeds.includes(seed)) : [],
  );
  const context = { ...plan.context, until: undefined, scenarios, interrupted: false };
  return compareLeaders(comparison, assembleComparison([...runs, ...kept], context));
}

/** `subjects` and `estimations`: by variant. */
export const withDefaultsOfEstimates = (
  call: CompareCall,
  comparison: Comparison,
  subjects: readonly RemedySubject[],
  estimations: readonly Estimation[],
): Promise<Comparison> =>
  withDefaults(call, comparison, async () => {
    const options = { ...workerOptions(call, 'defaults'), skip: true };
    return (await followOnWorkers(testSampledDefaults(subjects, estimations), options)).value;
  });

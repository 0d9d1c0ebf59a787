/** Runs the trials of experiments with their real programs, and stores them. */
import { spawnSync } from 'node:child_process';
import type { ExperimentGroup, RealExperiment, RealMeasurement, RealProgram } from './experiment.ts';
import { readStored } from './stored.ts';

export type Trials = ReadonlyMap<RealExperiment, readonly number[]>;

/** Undefined if the program is missing. */
export function versionOf({ command, versionArguments }: RealProgram): string | undefined {
  const { stdout, stderr, error } = spawnSync(command, versionArguments, { encoding: 'utf8' });
  return error === undefined ? /\d+\.\d+\.\d+/.exec(stdout + stderr)?.[0] : undefined;
}

const ATTEMPTS = 3;

/** Repeats a trial that has failed, for example because the machine was too busy. Empty if all attempts have failed. */
async function attemptTrial(experiment: RealExperiment, index: number): Promise<number[]> {
  for (let attempt = 1; attempt <= ATTEMPTS; attempt++) {
    try {
      return [await experiment.runTrial(index)];
    } catch (error) {
      console.error(`${experiment.id}, trial ${index + 1}, attempt ${attempt}: ${(error as Error).message}`);
    }
  }
  return [];
}

/** Leaves out an experiment of which a trial has failed. */
export async function runTrials(experiments: readonly RealExperiment[], parallel: number): Promise<Trials> {
  const results = new Map(experiments.map((experiment) => [experiment, [] as number[]]));
  const queue = experiments.flatMap((each) =>
    Array.from({ length: each.trialCount }, (_, index) => [each, index] as const),
  );
  const work = async (): Promise<void> => {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
      const [experiment, index] = next;
      const trials = results.get(experiment)!;
      const values = await attemptTrial(experiment, index);
      trials.push(...values);
      if (trials.length === experiment.trialCount)
        console.log(`${experiment.id}: ${experiment.metric} ${trials.join(', ')}`);
    }
  };
  await Promise.all(Array.from({ length: parallel }, work));
  return new Map([...results].filter(([{ trialCount }, trials]) => trials.length === trialCount));
}

/** The measurements of a group, with those of `results` in place of the stored ones. */
export function measurementsOf(group: ExperimentGroup, results: Trials, conditions: string): RealMeasurement[] {
  const { measured, predicted } = readStored(group);
  return group.experiments.flatMap((experiment): RealMeasurement[] => {
    const { id, product, configuration, fault, metric, unit, scenario, program, driver } = experiment;
    const before = measured.filter((each) => each.id === id);
    const trials = results.get(experiment);
    if (trials === undefined) return before;
    const predictedBeforeMeasuring = before[0]?.predictedBeforeMeasuring ?? Object.hasOwn(predicted, id);
    const version = versionOf(program)!;
    return [
      {
        id,
        product,
        version,
        driver: driver && `${driver.name} ${versionOf(driver)}`,
        configuration,
        fault,
        metric,
        unit,
        trials,
        scenario,
        predictedBeforeMeasuring,
        conditions,
      },
    ];
  });
}

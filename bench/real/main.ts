/**
 * `npm run validate:real`: measures real programs on loopback, and compares them with the simulator's predictions.
 *
 * Exits with 0 if all trials have ended, 1 if one has failed, 2 on wrong usage or if a program is missing, and 130 on Ctrl-C.
 */
import { statfsSync } from 'node:fs';
import { availableParallelism, getPriority, loadavg, tmpdir } from 'node:os';
import { parseArgs } from 'node:util';
import type { ExperimentGroup, RealExperiment } from './experiment.ts';
import { GROUPS } from './groups.ts';
import { measurementsOf, runTrials, versionOf } from './measure.ts';
import { writePages } from './pages.ts';
import { predict } from './predict.ts';
import { isHit, readComparisons } from './score.ts';
import { readStored, writeStored } from './stored.ts';

const PARALLEL_MAX = 32;
/** The type of a file system in memory, from statfs(2). */
const TMPFS_MAGIC = 0x01021994;
const USAGE = `usage: npm run validate:real -- [--only PATTERN] [--parallel N] [--write | --predict]
  --only PATTERN  the experiments whose id matches this regular expression
  --parallel N    trials at a time (default 2)
  --write         stores the trials in measured.json
  --predict       starts no program: stores the predictions in simulated.json, and in predicted.json if not yet measured
--write and --predict also update docs/real-systems.md`;

function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

function readUsage() {
  try {
    const [text, flag] = [{ type: 'string' }, { type: 'boolean' }] as const;
    const { values } = parseArgs({ options: { only: text, parallel: text, write: flag, predict: flag } });
    const parallel = Number(values.parallel ?? 2);
    if (!Number.isInteger(parallel) || parallel < 1 || parallel > PARALLEL_MAX)
      throw new Error(`--parallel must be from 1 to ${PARALLEL_MAX}`);
    if (values.write && values.predict) throw new Error('--predict measures nothing that --write could store');
    return { ...values, only: new RegExp(values.only ?? ''), parallel };
  } catch (error) {
    return refuse(`${(error as Error).message}\n${USAGE}`);
  }
}

function show(id: string, predicted: number, trials: readonly number[] | undefined): void {
  const verdict =
    trials === undefined ? '' : `, real ${trials.join(', ')}: ${isHit(predicted, trials) ? 'hit' : 'MISS'}`;
  console.log(`${id}: predicted ${predicted}${verdict}`);
}

function storePredictions(group: ExperimentGroup, chosen: readonly RealExperiment[]): void {
  const stored = readStored(group);
  const [simulated, predicted] = [{ ...stored.simulated }, { ...stored.predicted }];
  for (const experiment of group.experiments.filter((each) => chosen.includes(each))) {
    const { id } = experiment;
    const trials = stored.measured.find((each) => each.id === id)?.trials;
    simulated[id] = predict(experiment);
    if (trials === undefined) predicted[id] ??= simulated[id].mean;
    show(id, simulated[id].mean, trials);
  }
  writeStored(group, 'simulated', simulated);
  writeStored(group, 'predicted', predicted);
}

async function measure(groups: readonly ExperimentGroup[], chosen: readonly RealExperiment[]): Promise<void> {
  // An exit stops every process that a trial has started.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.once(signal, () => process.exit(130));
  // Debian installs servers here, which is not on the path of every user.
  process.env.PATH = `${process.env.PATH}:/usr/sbin`;
  const missing = [
    ...new Set(chosen.flatMap(({ program, driver }) => (driver ? [program, driver] : [program]))),
  ].filter((program) => versionOf(program) === undefined);
  if (missing.length > 0)
    refuse(
      missing
        .map(({ command, name = command, packages }) => `${name} is missing: apt-get install ${packages}`)
        .join('\n'),
    );

  const results = await runTrials(chosen, usage.parallel);
  if (results.size < chosen.length) process.exitCode = 1;
  const machine = `${availableParallelism()} cores with a load average of ${loadavg()[1].toFixed(0)}`;
  const data = statfsSync(tmpdir()).type === TMPFS_MAGIC ? '; data in memory' : '';
  const conditions = `loopback; ${usage.parallel} trials at a time at nice ${getPriority()}, on ${machine}${data}`;
  if (usage.write) {
    for (const group of groups) writeStored(group, 'measured', measurementsOf(group, results, conditions));
    for (const group of groups) storePredictions(group, [...results.keys()]);
  } else for (const [experiment, trials] of results) show(experiment.id, predict(experiment).mean, trials);
}

const usage = readUsage();
const chosen = GROUPS.flatMap(({ experiments }) => experiments).filter(({ id }) => usage.only.test(id));
if (chosen.length === 0) refuse(`no experiment matches ${usage.only}`);
const groups = GROUPS.filter(({ experiments }) => experiments.some((each) => chosen.includes(each)));
if (usage.predict) for (const group of groups) storePredictions(group, chosen);
else await measure(groups, chosen);
if (usage.predict || usage.write) await writePages(readComparisons());

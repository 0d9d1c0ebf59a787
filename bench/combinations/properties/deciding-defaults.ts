/** A default that is named has its reported effect in a full run. Writing its keys changes no event, and ends its row. */

import type { RunResult, TriedDefault } from '../../../src/engine/measure/result.ts';
import { type Override, parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runExperiment } from '../../../src/simulation/causes/run-experiment.ts';
import { DefaultTrials } from '../../../src/simulation/compare/defaults/default-trials.ts';
import type { RemedySubject } from '../../../src/simulation/compare/remedies/subject.ts';
import { defaultsEvidenceOf } from '../../../src/simulation/defaults/evidence.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import type { Experiment } from '../generate/experiments.ts';
import type { Outcome } from '../simulate.ts';
import { writeScenario } from '../write-scenario.ts';
import { type Finding, unless } from './finding.ts';

const trialsOf = (subject: RemedySubject, run: RunResult): DefaultTrials =>
  new DefaultTrials([{ subject, runs: [{ ...run, defaults: defaultsEvidenceOf(run) }] }]);

function checkRow(subject: RemedySubject, run: RunResult, row: TriedDefault): Finding[] {
  const paths = Object.keys(row.values);
  const rerun = (overrides: Override[]): { subject: RemedySubject; run: RunResult } | undefined => {
    const parsed = parseScenario(subject.source, { overrides });
    if (!parsed.ok) return undefined;
    const { scenario } = parsed;
    return { subject: { ...subject, options: { overrides }, scenario }, run: runScenario(scenario, run.seed) };
  };
  const stated = rerun(Object.entries(row.values));
  const changed = rerun(paths.map((path) => [path, row.alternative]))?.run.availability.counts;
  const remains = (stated ? trialsOf(stated.subject, stated.run).trials : []).some(({ chosen }) =>
    paths.some((path) => Object.hasOwn(chosen.active.values, path)),
  );
  const where = (): string => paths.join(', ');
  return [
    ...unless(stated?.run.fingerprint === run.fingerprint, 'writing a default changes no event', where),
    ...unless(!remains, 'writing a default ends its row', where),
    ...unless(
      changed !== undefined && changed.failed + changed.unknown === row.withAlternative.lost,
      'a named default has its reported effect',
      where,
    ),
  ];
}

export function namesItsDefaults({ scenario, run }: Outcome, experiment: Experiment): Finding[] {
  const subject = { source: writeScenario(experiment), options: {}, scenario };
  const search = trialsOf(subject, run);
  for (const round of search.rounds()) for (const each of round) search.record(each, runExperiment(each));
  const rows = search.results()?.deciding ?? [];
  return rows.flatMap((row) => checkRow(subject, run, row));
}

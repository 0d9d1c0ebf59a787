/** The property-based test of a system from `defineSystem`. */

import type { Message } from '../../algorithms/environment.ts';
import { CheckBudget } from '../../host/campaigns/checks/check-budget.ts';
import {
  RANDOM_CHECK_KEYS,
  type RandomCheckOptions,
  type RandomSearch,
  randomSearchOf,
} from '../../host/campaigns/checks/check-options.ts';
import { GapsOfTest } from '../../host/campaigns/checks/gaps-of-test.ts';
import { NOT_FULLY_SHRUNK, NOT_SHRUNK, repeatLine } from '../../host/campaigns/checks/messages.ts';
import { SearchedCode } from '../../host/campaigns/checks/searched-code.ts';
import { watchCheck } from '../../host/campaigns/checks/watch-check.ts';
import { runSystemSearch } from '../../host/campaigns/explore/run-system-search.ts';
import { systemSubject } from '../../host/campaigns/explore/subject.ts';
import { writeCounterexample } from '../../host/campaigns/explore/write-counterexample.ts';
import { OutputFolder } from '../../host/files/output/output-folder.ts';
import { causeOf } from '../../search/explore/properties/failures.ts';
import { demandNames, validSystem } from '../../search/protocols/define-system.ts';
import { possibleFaults } from '../../search/protocols/host/usage.ts';
import { describeSystemReport, HOW_TO_STEP, regressionLine } from '../../search/protocols/messages.ts';
import { NARROWING_KEYS, narrowSystem, type SystemNarrowing } from '../../search/protocols/narrow-system.ts';
import { propertiesOf } from '../../search/protocols/properties.ts';
import { ignoring } from '../../search/protocols/schedule/schedule.ts';
import type { SystemSearchOptions } from '../../search/protocols/search/search-chunk.ts';
import { SYSTEM_CHUNK_RUNS } from '../../search/protocols/search/search-chunk.ts';
import type { SystemReport } from '../../search/protocols/search/search-system.ts';
import { SerialSearch } from '../../search/protocols/search/serial-search.ts';
import { DrawnSearch } from '../../search/protocols/settings/drawn-search.ts';
import {
  type DrawableNarrowing,
  hasArbitraries,
  SettingsSpace,
} from '../../search/protocols/settings/settings-space.ts';
import { BadSystem, type SystemDefinition } from '../../search/protocols/system.ts';
import type { SystemNames } from '../../search/protocols/system-names.ts';

/** The defaults are 5,000 runs of seed 1. */
export interface SystemCheckOptions<Names extends SystemNames = SystemNames>
  extends RandomCheckOptions,
    Omit<SystemSearchOptions, 'seed'>,
    DrawableNarrowing<Names> {
  /** The folder for the steps, the annotated trace and the page of a counterexample. Default: no files. */
  readonly writeTo?: string;
}

const KEYS: readonly (keyof SystemCheckOptions)[] = [
  ...RANDOM_CHECK_KEYS,
  'maxSteps',
  'maxOperations',
  'writeTo',
  ...NARROWING_KEYS,
];
const DEFAULTS = { runs: 5000, seed: 1 };

/** The system is broken, or the test was inconclusive. The message is the whole report. */
export class FailedSystemCheck extends Error {
  override readonly name = 'FailedSystemCheck';
  readonly report!: SystemReport;

  constructor(message: string, report: SystemReport) {
    super(message, report.verdict === 'broken' ? causeOf(report.counterexample) : undefined);
    // Test runners print the enumerable members of an error, which would repeat the trace.
    Object.defineProperty(this, 'report', { value: report });
  }

  /** vitest would otherwise print the report again, as an object. */
  toJSON(): object {
    return { name: this.name };
  }
}

/**
 * Runs the system under random operations, orders of events and faults. Resolves with what was tried, or rejects with a
 * FailedSystemCheck. The same seed always tries the same runs.
 *
 * @example
 * it('is atomic', () => checkSystem(twoPhaseCommit, { runs: 5000 }), 120_000);
 */
export function checkSystem<State, Op, M extends Message, R, Names extends SystemNames = SystemNames>(
  definition: SystemDefinition<State, Op, M, R, Names>,
  options?: SystemCheckOptions<NoInfer<Names>>,
): Promise<SystemReport>;
export function checkSystem(definition: unknown, options: SystemCheckOptions = {}): Promise<SystemReport> {
  return watchCheck('checkSystem', () => {
    demandNames('checkSystem', Object.keys(options), KEYS);
    const resolved = { ...options, ...randomSearchOf(options, DEFAULTS, BadSystem) };
    const search = hasArbitraries(options)
      ? new DrawnSearch(new SettingsSpace(definition, options), resolved)
      : new SerialSearch(narrowSystem(definition, options as SystemNarrowing), resolved);
    const budget = new CheckBudget(search.system.name, resolved);
    const declared = propertiesOf(validSystem(definition));
    return { budget, search: GapsOfTest.during((gaps) => demandPass(search, declared, resolved, budget, gaps)) };
  });
}

/** `declared`: the properties of the definition, before `properties` and `ignore`. */
async function demandPass(
  search: SerialSearch | DrawnSearch,
  declared: readonly string[],
  options: Omit<SystemCheckOptions, 'seed'> & RandomSearch,
  budget: CheckBudget,
  gaps: GapsOfTest,
): Promise<SystemReport> {
  const code = new SearchedCode();
  let result = await runSystemSearch(search, options, budget, code);
  const { system } = search;
  if (result.verdict === 'broken') {
    const { counterexample, checked } = result;
    const schedule = ignoring(
      counterexample.schedule,
      declared.filter((name) => !checked.includes(name)),
    );
    throw await failureOf(system, { ...result, counterexample: { ...counterexample, schedule } }, options, budget);
  }
  // A fault that a whole chunk lacks has nothing to act on, as a loss without messages.
  const untried = possibleFaults(system).filter(
    (fault) => !result.tried.faults[fault] && result.runs < SYSTEM_CHUNK_RUNS,
  );
  const end = result.runs < options.runs ? budget.describeEnd(result.runs, options, untried) : undefined;
  if (end !== undefined && (!end.isPass || result.verdict === 'inconclusive')) {
    const doubt = result.verdict === 'inconclusive' && end.isPass ? `${result.reason}; ` : '';
    result = { ...result, verdict: 'inconclusive', reason: doubt + end.text };
  }
  if (result.verdict === 'inconclusive') throw new FailedSystemCheck(describeSystemReport(result), result);
  budget.conclude(result.runs, options);
  gaps.addCheck(result, code, end === undefined || budget.reasonToStop() === 'time');
  return result;
}

async function failureOf(
  system: SystemDefinition,
  result: SystemReport & { readonly verdict: 'broken' },
  { writeTo, endOnFailure }: Pick<SystemCheckOptions, 'writeTo' | 'endOnFailure'>,
  budget: CheckBudget,
): Promise<FailedSystemCheck> {
  const caveat = endOnFailure ? `${NOT_SHRUNK}\n` : budget.mustEnd() ? `${NOT_FULLY_SHRUNK}\n` : '';
  const ending = `${caveat}${repeatLine(result.seed, result.runs)}\n`;
  const report = describeSystemReport(result) + ending;
  const brief = describeSystemReport(result, 'brief') + ending;
  const transcript = JSON.stringify(result.counterexample.schedule);
  const replayOf = (): string => regressionLine(transcript);
  // While the files are written, an overdue timeout of the test can take the place of this failure.
  if (writeTo && budget.reasonToStop() !== undefined) console.warn(brief);
  const files =
    writeTo &&
    (await writeCounterexample(new OutputFolder(writeTo), {
      subject: systemSubject(system),
      transcript,
      report,
      replayOf,
    }));
  return new FailedSystemCheck(
    `${brief}${files ? `Diagram: ${files.page}` : HOW_TO_STEP}\nRegression test:\n${replayOf()}`,
    result,
  );
}

/** From the command line and the scenario file to the variants that are to run. Every error of input is found here. */

import { metricInfo } from '../../../engine/measure/metric-info.ts';
import type { MetricPlot } from '../../../report/comparison/metric-plots.ts';
import type { CompareSpec, TippingSpec } from '../../../scenario/compare-spec.ts';
import { COST_LIMIT, estimateCost } from '../../../scenario/cost-estimate.ts';
import { RUNS_MAX } from '../../../scenario/format/scenario-shape.ts';
import { type Override, parseScenario } from '../../../scenario/parse-scenario.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { metricsAskedBy, withWholeRuns } from '../../../scenario/whole-runs.ts';
import { assumptionsOf } from '../../../simulation/assumptions.ts';
import { type ComparisonContext, variantNames } from '../../../simulation/compare/assemble-comparison.ts';
import { isComparedByIncidents } from '../../../simulation/compare/estimated-runs.ts';
import { loadVariants, type Variants, warningsOfCompare } from '../../../simulation/compare/load-variants.ts';
import { messages } from '../../../simulation/compare/messages.ts';
import { checkMetrics, parseUntil } from '../../../simulation/compare/parse-options.ts';
import { USUAL_BUDGET } from '../../../simulation/compare/remedies/search.ts';
import type { RemedySubject } from '../../../simulation/compare/remedies/subject.ts';
import { mayAddSeeds } from '../../../simulation/compare/seed-stages.ts';
import { isDecidedByEstimate } from '../../../simulation/shortcuts/choose-method.ts';
import type { RecordsRequest } from '../../campaigns/records/record-folder.ts';
import type { Shard } from '../../campaigns/shards/shard.ts';
import { STANDARD_INPUT } from '../../files/input.ts';
import { readSource } from '../../files/load-scenario.ts';
import { CHART_FORMATS, type ChartFormat } from '../../files/write-charts.ts';
import { usedPlugins } from '../../plugins/plugin-files.ts';
import { UsageError } from '../../process/usage-error.ts';
import { currentBuild } from '../parts/command-line.ts';
import { readMethod, warningsFor, warnOfSkippedNeeds, withChosenFastForward } from '../parts/method-option.ts';
import { choices, jobsOption, last, loadNamedPlugins, overridesOf, wholeNumber } from '../parts/options.ts';
import { readPlots } from '../parts/plot-option.ts';
import { readMargin } from '../parts/precision-options.ts';
import { readQueue } from '../parts/queueing.ts';
import { checkSizeOfRecords, readRecords } from '../parts/record-options.ts';
import { describeProblem, InvalidScenario, invalidScenario, reportWarnings } from '../parts/report-problems.ts';
import { readShard } from '../parts/sharding.ts';
import { unusedPlugins, useOfRuns, warnOfUnusedInput } from '../parts/unused-input.ts';
import { chooseVariants, usable, type VariantDesign } from './choose-variants.ts';
import { type CompareArguments, USUAL_MAX_RUNS } from './compare-arguments.ts';
import { type HandIns, readHandIns, soundFiles } from './hand-ins.ts';
import { fullMetricName, readMetrics } from './metric-options.ts';

export interface RemedyPlan {
  readonly subject: RemedySubject;
  /** In times the work of one `fivenines run`. */
  readonly budget: number;
}

export interface ComparisonPlan extends Pick<VariantDesign, 'overrides' | 'handIns'> {
  /** Present if nothing is named to compare. The only variant is then the unchanged scenario. */
  readonly remedies: RemedyPlan | undefined;
  /** By variant. They have `seed` and `runs` in common. */
  readonly scenarios: readonly Scenario[];
  /** The scenario with a value of each axis, for a search. Its `scenarios` are only the ends of its range. Throws a UsageError. */
  readonly load: (values: readonly string[]) => Scenario;
  /** How the file was read. A variant adds its `overrides`. */
  readonly file: Pick<RemedySubject, 'source' | 'options'>;
  readonly context: Omit<ComparisonContext, 'interrupted'>;
  /** The last two axes are its load and its trigger. */
  readonly tipping: TippingSpec | undefined;
  /** The wanted margin in nines of a comparison by incidents. */
  readonly precision: number | undefined;
  readonly jobs: number;
  readonly plugins: readonly string[];
  readonly out: string | undefined;
  /** Empty: the default formats. */
  readonly chartFormats: readonly ChartFormat[];
  readonly plots: readonly MetricPlot[];
  /** The names of all metrics that the variants measure. */
  readonly measured: readonly string[];
  readonly records: RecordsRequest | undefined;
  readonly shard: Shard | undefined;
  readonly queue: ReturnType<typeof readQueue>;
}

const ONE_PROCESS = '--algorithms, which reports the files that fail';

/** The user's code, which all scenarios of a command share. */
export interface LoadedCode {
  readonly handIns: HandIns | undefined;
  /** Absolute paths. */
  readonly plugins: readonly string[];
}

/** Throws a UsageError. */
export async function loadCode(args: CompareArguments): Promise<LoadedCode> {
  const folder = last(args.algorithms);
  const handIns = folder === undefined ? undefined : readHandIns(folder);
  return { handIns, plugins: await loadNamedPlugins(args, soundFiles(handIns)) };
}

/** Throws a UsageError for bad input. `given` stands in for the file's text. */
export async function planComparison(
  args: CompareArguments,
  { handIns, plugins }: LoadedCode,
  given?: string,
): Promise<ComparisonPlan> {
  const { runs, maxRuns, common, ...flags } = readFlags(args);
  const read = readSource(args.file, given);
  if (!read.ok) throw invalidScenario(read);
  const options = { overrides: common, force: args.force };
  const parsed = parseScenario(read.source, options);
  if (!parsed.ok) throw invalidScenario(parsed);
  const { name, description, sha256, expect, compare: spec } = parsed.scenario;
  const givenBudget = wholeNumber('budget', last(args.budget), 2, BUDGET_MAX);
  const budget = seeksRemedies(args, spec) ? (givenBudget ?? USUAL_BUDGET) : undefined;
  const accepts = (setting: Override): boolean => loadVariants(read.source, [[setting]], options).problems.length === 0;
  const {
    overrides,
    handIns: handInsOfPlan,
    ...design
  }: VariantDesign = budget === undefined
    ? chooseVariants(args, { scenario: parsed.scenario, accepts }, handIns)
    : { axes: [], changes: [], overrides: [[]] };
  const variants = loadVariants(read.source, overrides, options);
  if (variants.problems.length > 0) throw invalidVariants(variants);
  const until = readUntil(args, spec, { runs, maxRuns }, variants);
  const shard = readShard(args, {
    'a scenario from standard input: merge has to read the file again': args.file === STANDARD_INPUT,
    'until, which needs the results of all runs: use --runs instead': until !== undefined,
    '--json: pass it to merge instead': args.json,
    '--csv: merge writes it': args.csv,
    [ONE_PROCESS]: handIns !== undefined,
  });
  const queue = readQueue(args, {
    '--shard: the queue already distributes the work': shard !== undefined,
    [ONE_PROCESS]: handIns !== undefined,
  });
  const isSearch = design.axes.some(({ isSearched }) => isSearched);
  if (isSearch)
    refuseBesideSearch({
      until,
      '--shard': shard,
      '--queue': queue,
      '--algorithms': handIns,
      'a tipping map': spec?.tipping,
    });
  const records = readRecords(args, {
    'a search for remedies: name the variants with --vary or --change': budget !== undefined,
    'a searched range: list the values, or give their number, as in 2..20:5': isSearch,
    'a tipping map: record one of its cells with `fivenines run`': spec?.tipping !== undefined,
  });
  if (records !== undefined && args.merging === undefined) {
    const named = variantNames(design).map((name, variant) => ({ name, scenario: variants.scenarios[variant] }));
    checkSizeOfRecords(records, named, shard?.of);
  }
  const metrics = readMetrics(last(args.metrics), variants) ?? spec?.metrics ?? [];
  const unfit = checkMetrics(until === undefined ? metrics : [...metrics, until.metric], variants.metrics);
  if (unfit !== undefined) throw new UsageError(unfit);
  const plots = readPlots(args.plot, variants.metrics);
  if (design.changes !== undefined && metrics.length > 0 && metricInfo(metrics[0]).better === 'neither') {
    throw new UsageError(messages.noDirection(metrics[0]));
  }
  const asked = {
    metrics: [
      ...metrics,
      ...plots.flat(),
      ...(until ? [until.metric] : []),
      ...(spec ? metricsAskedBy({ ...spec, metrics: [] }) : []),
    ],
  };
  // A search for remedies uses the method of `run`. Named variants keep their whole runs, which resolve smaller differences.
  const isAsRun = budget !== undefined && asked.metrics.length === 0;
  const scenarios = variants.scenarios.map((each) =>
    isAsRun ? withChosenFastForward(each, args) : withWholeRuns(each, asked),
  );
  if (args.skip) warnOfSkippedNeeds(scenarios, asked);
  const expected = expect
    .map(({ metric }) => metric)
    .filter((metric) => budget === undefined || !isDecidedByEstimate(metric));
  const method = readMethod(
    args,
    scenarios,
    {
      '--runs': runs !== undefined,
      until: until !== undefined,
      tipping: spec?.tipping !== undefined,
      '--records': records !== undefined,
      '--no-skip': !args.skip,
      '--shard': shard !== undefined || args.merging !== undefined,
      '--queue': queue !== undefined,
      '--algorithms': handIns !== undefined,
    },
    [...metrics, ...expected, ...plots.flat()].find((metric) => !isComparedByIncidents(metric)),
  );
  const isEstimated = method?.name === 'incidents';
  const precision = readMargin(args);
  if (precision !== undefined && !isEstimated)
    throw new UsageError('--precision needs a comparison by incidents: add --method incidents, or use --until');
  if (!args.force && !isEstimated) checkEvents(variants.scenarios);
  // The ends of a searched range are meant to be extreme.
  const warnings = [
    ...(isSearch ? variants.commonWarnings : variants.warnings),
    ...warningsOfCompare(read.source, options, parsed.warnings),
  ];
  const hasShortcut = isEstimated || scenarios[0].fastForward !== variants.scenarios[0].fastForward;
  reportWarnings(warningsFor(hasShortcut, warnings));
  const texts = overrides.flat().map(([, value]) => value);
  const idlePlugins = await unusedPlugins(args, { ...useOfRuns([parsed]), scenarios: variants.scenarios, texts });
  const overridden = common.filter(([path]) => design.axes.some((axis) => axis.path === path));
  const unused = [...idlePlugins, ...overridden.map(([path]) => messages.setButVaried(path))];
  warnOfUnusedInput(unused);
  const aboutResults = [...unused, ...warnings.flatMap(({ code, message }) => (code === 'too-costly' ? [] : message))];

  const scenario = {
    name,
    description,
    sha256,
    text: read.source.text,
    overrides: common.map(([path, value]) => `${path}=${value}`),
    plugins: usedPlugins([...args.plugin, ...soundFiles(handIns)]),
    assumptions: assumptionsOf(parsed.scenario),
    ...(aboutResults.length > 0 && { warnings: aboutResults }),
  };
  const text = spec?.text ?? '';
  // The author answered for the file as it is. More or other seeds only test that answer.
  const isAsWritten =
    [...args.vary, ...(args.change ?? []), ...args.set].length === 0 &&
    args.metrics === undefined &&
    handIns === undefined;
  // Shards cannot see each other's results, and the others have their own way to end.
  const hasOwnEnd = [until, shard, args.merging, budget, spec?.tipping].some(Boolean) || isEstimated;
  const isStaged = !hasOwnEnd && mayAddSeeds(variants);
  if (givenBudget !== undefined && budget === undefined && !isStaged) throw new UsageError(messages.budgetBesideRuns());
  const context: ComparisonPlan['context'] = {
    ...currentBuild(),
    scenario,
    text,
    picture: args.metrics === undefined ? spec?.picture : undefined,
    references: spec?.references,
    ...(isAsWritten && { writtenAnswer: spec?.answer, claims: spec?.claims }),
    ...design,
    metrics,
    ...(plots.length > 0 && { plotted: plots.flat() }),
    expect,
    disqualify: handIns !== undefined || spec?.disqualify,
    method,
    margin: spec?.margin,
    ...(until && { until }),
    ...(isStaged && { isStaged, budget: givenBudget }),
  };
  return {
    ...flags,
    measured: [...variants.metrics, ...asked.metrics],
    scenarios,
    load(values) {
      const settings = overrides[0].map(([path, , origin], axis): Override => [path, values[axis], origin]);
      const loaded = loadVariants(read.source, [settings], { ...options, asked });
      if (loaded.problems.length > 0) throw invalidVariants(loaded);
      return loaded.scenarios[0];
    },
    file: { source: read.source, options: { ...options, asked } },
    overrides,
    handIns: handInsOfPlan,
    context,
    plots,
    plugins,
    records,
    shard,
    queue,
    precision,
    tipping: spec?.tipping,
    remedies:
      budget === undefined
        ? undefined
        : { subject: { source: read.source, options: { ...options, asked }, scenario: scenarios[0] }, budget },
  };
}

/** What experiments on a variant change. They are as costly as the variant itself, which has been accepted. */
export const subjectOfVariant = (
  { file: { source, options } }: ComparisonPlan,
  scenario: Scenario,
  overrides: readonly Override[],
): RemedySubject => ({
  source,
  options: { overrides: [...(options.overrides ?? []), ...overrides], force: true, asked: options.asked },
  scenario,
});

export const subjectsOfPlan = (plan: ComparisonPlan): RemedySubject[] =>
  plan.scenarios.map((scenario, variant) => subjectOfVariant(plan, scenario, plan.overrides[variant]));

function refuseBesideSearch(options: Readonly<Record<string, unknown>>): void {
  const given = Object.keys(options).find((name) => options[name] !== undefined);
  if (given !== undefined) throw new UsageError(messages.notForSearch(given));
}

function readFlags(args: CompareArguments) {
  const runs = wholeNumber('runs', last(args.runs), 1, RUNS_MAX);
  const seed = wholeNumber('seed', last(args.seed), 0, Number.MAX_SAFE_INTEGER - RUNS_MAX);
  const maxRuns = wholeNumber('max-runs', last(args.maxRuns), 2, RUNS_MAX);
  const jobs = jobsOption(args.jobs);
  const out = last(args.out);
  const chartFormats = choices('charts', last(args.charts), CHART_FORMATS);
  if (out === '') throw new UsageError('--out takes a folder name');
  if (args.json && args.csv) throw new UsageError('--json and --csv both print to standard output: use one of them');
  const { resume, charts, plot, shard, queue } = args;
  const [needsFiles] = Object.entries({ resume, charts, plot, shard, queue }).find(([, value]) => value) ?? [];
  if (needsFiles && !args.report)
    throw new UsageError(`--${needsFiles} cannot be combined with --no-report, which writes no files`);
  const common = overridesOf(args);
  if (runs !== undefined) common.push(['runs', String(runs)]);
  if (seed !== undefined) common.push(['seed', String(seed)]);
  return { runs, maxRuns, jobs, out, chartFormats, common };
}

function seeksRemedies(args: CompareArguments, spec: CompareSpec | undefined): boolean {
  if (spec !== undefined || args.vary.length > 0 || args.change?.length || args.algorithms !== undefined) return false;
  const { until, shard, queue, plot } = args;
  const [flag] = Object.entries({ until, shard, queue, plot }).find(([, value]) => value !== undefined) ?? [];
  if (flag !== undefined) throw new UsageError(messages.notForRemedies(flag));
  return true;
}

const BUDGET_MAX = 10_000;

function readUntil(
  args: CompareArguments,
  spec: CompareSpec | undefined,
  { runs, maxRuns }: { readonly runs: number | undefined; readonly maxRuns: number | undefined },
  variants: Variants,
): ComparisonContext['until'] {
  const fullName = (name: string): string => fullMetricName(name, variants);
  const until = args.until === undefined ? spec?.until : usable(parseUntil(last(args.until) ?? '', fullName));
  if (maxRuns !== undefined && until === undefined) throw new UsageError('--max-runs is for --until');
  const most = maxRuns ?? USUAL_MAX_RUNS;
  if (until !== undefined && runs !== undefined && runs > most) {
    throw new UsageError(`--until gives up at ${most} seeds, before --runs ${runs}: raise --max-runs`);
  }
  return until && { ...until, most };
}

function checkEvents(scenarios: readonly Scenario[]): void {
  const events = scenarios.reduce((sum, each) => sum + estimateCost(each).events, 0);
  if (events <= COST_LIMIT.events) return;
  throw new UsageError(messages.tooCostly(scenarios.length, scenarios.length * scenarios[0].runs, events));
}

function invalidVariants({ problems }: Variants): InvalidScenario {
  const texts = problems.map(({ problem, first, variants }) => {
    const others = variants === 1 ? '' : `, and in ${variants - 1} more`;
    return `${describeProblem(problem)}\n   in the variant ${first.join(', ')}${others}`;
  });
  return new InvalidScenario(
    texts.join('\n\n'),
    problems.map(({ problem }) => problem),
  );
}

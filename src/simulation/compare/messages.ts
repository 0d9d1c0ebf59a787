/** The messages that users see when a comparison cannot be made. */

import { formatCount } from '../../core/units/format-quantity.ts';
import { PERCENTILE_FORM } from '../../engine/measure/percentiles.ts';
import { trafficHint } from '../../engine/measure/traffic-metrics.ts';

/** Beyond reading as powers of ten. */
const count = (value: number): string => (value < 1e9 ? formatCount(value) : value.toExponential(1).replace('e+', 'e'));

export const messages = {
  varyForm: (text: string) =>
    `--vary takes path=value,value,… such as services.store.consensus=raft,multi-paxos, not "${text}"`,
  emptyValue: (path: string) => `--vary ${path}: a value is missing between commas`,
  inVary: (path: string, message: string) => `--vary ${path}: ${message}`,
  valueTwice: (path: string, value: string) => `--vary ${path}: "${value}" is named twice`,
  setButVaried: (path: string) =>
    `--set ${path} has no effect, because that path is varied: use --vary to give it one value`,
  varyTwice: (path: string) => `--vary ${path} is given twice: name all its values in one`,
  commonToAll: (key: string) => `--vary ${key}: all variants must share it, so that runs can be paired by seed`,
  axesOverlap: (path: string, within: string) =>
    `--vary ${within} is part of ${path}, which is varied as well: vary only one of them`,
  nothingVaried: () =>
    'nothing to compare: name two values or more, as in --vary services.store.consensus=raft,multi-paxos, ' +
    'or write `compare:` into the file',
  oneRangeValue: (path: string, range: string) =>
    `nothing to compare: --vary ${path}=${range} is one value. Only ranges of counts, rates and shares are searched; for evenly spaced values, give both ends one unit and add their number, as in 100ms..500ms:5`,
  rangeNeedsGoal: (path: string, range: string) =>
    `${path}=${range} is searched for where a goal is met, but the file has none: add a line such as \`expect: [latency.users.call.p99 < 200ms]\` or an \`objective\`, or list the values to compare`,
  severalRanges: (paths: readonly string[]) =>
    `only one range can be searched, but ${paths.join(' and ')} have no steps: list the values of the others, or add their number, as in 100/s..400/s:4`,
  notForSearch: (what: string) =>
    `a range without steps is searched, which does not work with ${what}: list its values instead`,
  notEstimated: (values: readonly string[], reason: string) =>
    `the variant ${values.join(', ')} has sequential runs instead of an estimate, because ${reason}`,
  budgetBesideRuns: () =>
    '--budget limits the search for remedies, or the seeds that a comparison adds by itself. This one adds none, as with `runs`, --until, shards and estimates',
  notForRemedies: (flag: string) =>
    `--${flag} does not apply to a search for remedies: leave it out, or name variants with --vary or --change`,
  changeForm: (text: string) =>
    `--change takes [NAME:]path=value, such as 'pre-vote:services.store.options.preVote=true', not "${text}"`,
  reservedChangeName: (name: string) => `--change: "${name}" is the scenario without any change; choose another name`,
  commonToChanges: (key: string) => `--change cannot set ${key}: the baseline and all changes share it. Use --set`,
  varyAndChange: () =>
    '--vary tries all combinations of values, and --change tries each change alone: use one of the two',
  noDirection: (metric: string) =>
    `changes are ranked by the first metric, and ${metric} is neither better when higher nor when lower: name another first`,
  untilForm: (text: string) =>
    `--until takes a metric and the half-width of its interval, such as 'availability.time ± 0.01%', not "${text}"`,
  untilWidth: (metric: string, message: string) => `--until ${metric}: ${message}`,
  untilZero: (metric: string) => `--until ${metric}: the width must be above 0`,
  unknownMetric: (metric: string, nearest: string | undefined, some: readonly string[]) =>
    `no variant has the metric "${metric}"${trafficHint(metric)}: ${
      nearest === undefined
        ? `expected such as ${some.join(', ')}; \`fivenines list metrics\` shows all`
        : `did you mean ${nearest}?`
    }`,
  invalidPercentile: (written: string) => `${written} is no percentile: expected ${PERCENTILE_FORM}`,
  percentileNotStored: (metric: string) =>
    `${metric} was not computed, and a stored comparison has too little of its histograms: give this --plot to \`fivenines compare\``,
  ambiguousMetric: (metric: string, choices: readonly string[]) =>
    `"${metric}" can mean several metrics: expected one of ${choices.join(', ')}`,
  incomparableMetric: (metric: string, instead: string) =>
    `${metric} is undefined for a single run, or infinite when nothing fails: compare ${instead}`,
  tooManyVariants: (variants: number, runs: number, most: number) =>
    `${count(variants)} variants with ${count(runs)} runs are more than can be compared: at most ${count(most)} variants`,
  tooManyRuns: (variants: number, runs: number, most: number) =>
    `${count(variants)} variants with ${count(runs)} runs are more than can be compared: at most ${count(most)} runs`,
  tooManyPairs: (variants: number, pairs: number, most: number) =>
    `${count(variants)} variants make ${count(pairs)} pairs, more than can be compared: at most ${count(most)}`,
  tooCostly: (variants: number, runs: number, events: number) =>
    `${count(variants)} variants with ${count(runs)} runs would take about ${count(events)} events: ` +
    'smaller sizes, or --force to run it anyway',
};

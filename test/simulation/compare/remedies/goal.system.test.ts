/** The runs are computed from formulas, so that the right answer is known. */
import { describe, expect, it } from 'vitest';
import { nodesOf } from '../../../../src/engine/service-runtime/registry.ts';
import { changeTable } from '../../../../src/report/changes/change-rows.ts';
import { changesTable } from '../../../../src/report/changes/changes-chart.ts';
import { answerOf } from '../../../../src/report/comparison/headline.ts';
import { remedySections } from '../../../../src/report/remedies/remedies-text.ts';
import { CauseSearch } from '../../../../src/simulation/causes/cause-search.ts';
import { assembleComparison } from '../../../../src/simulation/compare/assemble-comparison.ts';
import { axisOfChanges } from '../../../../src/simulation/compare/changes.ts';
import { findingsOf } from '../../../../src/simulation/compare/findings/findings.ts';
import { goalOfScenario, judgeAlone } from '../../../../src/simulation/compare/remedies/goal/goal-of-trial.ts';
import type { TrialEvidence } from '../../../../src/simulation/compare/remedies/search.ts';
import { RunSearch } from '../../../../src/simulation/compare/remedies/search-by-runs.ts';
import { assembled, readyCandidates, subjectOf, system } from './search.ts';

type Metrics = Record<string, number>;

const LATENCY = 'latency.users.call.mean';
const USERS = 'target: web, arrivals: {poisson: 1/s}';
const pool = (goal: string, rest = ''): string =>
  system('web: {kind: pool, instances: 6, serviceTime: 1ms}', USERS, `runs: 3\nexpect: [${goal}]\n${rest}`);
const runsOf = (all: readonly Metrics[], variant = 0) => all.map((metrics, i) => ({ variant, seed: i + 1, metrics }));

/** A server costs $100. `measure` gets the servers of each service. */
function search(text: string, cause: string, measure: (servers: number[]) => Metrics) {
  const subject = subjectOf(text);
  const rows = subject.scenario.services.map(({ name }) => ({
    service: name,
    cause,
    source: '',
    sourceKind: 'crash',
    amount: 1,
    share: 1 / subject.scenario.services.length,
  }));
  const state = new RunSearch(subject, 8, undefined);
  for (const round of state.rounds()) {
    for (const wanted of round instanceof CauseSearch ? [] : round) {
      const servers = wanted.scenario.services.map((spec) => nodesOf(spec).length);
      const metrics = { ...measure(servers), 'cost.perYear': 100 * servers.reduce((a, b) => a + b) };
      state.record(wanted, { metrics, causes: { downtime: [], lostRequests: rows } });
    }
  }
  const comparison = assembled(state.outcome(), subject);
  const winner = comparison.remedies.trials.find(({ variant }) => variant === findingsOf(comparison).winner?.variant);
  return { comparison, winner, ...answerOf(comparison) };
}

describe('a pool whose latency is 1 s divided by its servers', () => {
  const sizedFor = (goal: string) => search(pool(goal), 'overload', ([servers]) => ({ [LATENCY]: 1 / servers }));

  it.each([
    [120, 9],
    [24, 42],
  ])('needs for %i ms %i servers, and shows that one fewer misses', (limit, servers) => {
    const { comparison, winner, headline } = sizedFor(`${LATENCY} < ${limit}ms`);
    const name = `${servers} web servers`;
    expect(winner).toMatchObject({ name, goal: 'met', costAddedPerYear: 100 * (servers - 6) });
    expect(headline).toContain(`Cheapest change that meets the goal: ${name}.`);
    expect(comparison.remedies.trials.find((each) => each.name === `${servers - 1} web servers`)?.goal).toBe('missed');
    const [table, , yaml] = remedySections(comparison, comparison.remedies, (_, text) => text, 80);
    expect(table[3]).toContain(name);
    expect(yaml).toContain(`    instances: ${servers}`);
  });

  it('finds the size between a latency and a budget', () => {
    expect(sizedFor(`${LATENCY} < 105ms, cost.perYear < 1050`).winner?.name).toBe('10 web servers');
  });

  it('says so if no size meets the goal, or the scenario already does', () => {
    expect(sizedFor(`${LATENCY} < 1ms`).headline).toMatch(/^No change that was tried meets the goal\./);
    expect(sizedFor(`${LATENCY} < 1s`).headline).toMatch(/^The scenario already meets the goal\./);
  });
});

// With n servers, the three services add 1 s, 200 ms and 2 ms, each divided by 1000 to the power of n − 1.
it.each([
  ['5ms', 'web and cart (a combination)', 200],
  ['2ms', 'every service (a combination)', 300],
  ['0.5ms', 'every service (a combination, with 3 web servers)', 400],
])('a combination keeps only what %s need, however small its gain', (limit, name, cost) => {
  const one = 'kind: pool, instances: 1, serviceTime: 1ms';
  const services = `web: {${one}, calls: [{target: cart}, {target: ads}]}, cart: {${one}}, ads: {${one}}`;
  const { winner } = search(system(services, USERS, `expect: [${LATENCY} < ${limit}]`), 'replica down', (servers) => ({
    [LATENCY]: [1, 0.2, 0.002].reduce((sum, each, i) => sum + each / 1000 ** (servers[i] - 1), 0),
  }));
  expect(winner).toMatchObject({ name: `redundancy for ${name}`, costAddedPerYear: cost, goal: 'met' });
});

describe('the verdict of a trial', () => {
  function verdictOf(goal: string, evidence: TrialEvidence): string {
    const { scenario } = subjectOf(pool(goal));
    return judgeAlone(goalOfScenario(scenario), scenario, evidence).verdict;
  }

  it.each([
    [1, 2, 'undecided'],
    [1, 10, 'met'],
    [2, 10, 'met'],
    [4, 2, 'missed'],
  ])(
    'limits an amount per run, and needs three seeds to meet it: %i in each of %i is %s',
    (incidents, seeds, verdict) => {
      expect(verdictOf('incidents <= 3', { runs: runsOf(Array(seeds).fill({ incidents })) })).toBe(verdict);
    },
  );

  it.each([
    [null, 'undecided'],
    [0.1, 'met'],
    [0.19, 'undecided'],
    [0.4, 'missed'],
  ])('needs evidence for the latency of an estimate: %s is %s', (value, verdict) => {
    const expression = `${LATENCY} < 200ms`;
    const outcomes = [{ expression, value, pass: value !== null && value < 0.2 }];
    expect(verdictOf(expression, { runs: runsOf([{}, {}, {}]), outcomes })).toBe(verdict);
  });
});

describe('a faster repair', () => {
  function withLatencies(...latencies: number[]) {
    const subject = subjectOf(pool(`${LATENCY} < 200ms`, 'faults: [{crash: each node, mtbf: 1min, repair: 9s}]'));
    const [candidate] = readyCandidates(subject, ['replica down'], 'crash').filter(
      ({ caveat }) => caveat === 'assumes faster people',
    );
    const baseline = { runs: runsOf(latencies.map(() => ({ [LATENCY]: 1 }))) };
    const trials = [{ candidate, runs: runsOf(latencies.map((each) => ({ [LATENCY]: each }))) }];
    return assembled(
      { metric: LATENCY, diagnosis: { losses: [], services: {} }, baseline, trials, untried: [], spent: 1 },
      subject,
    );
  }

  it('never wins, although it meets the goal', () => {
    const comparison = withLatencies(0.1, 0.1, 0.1);
    expect(findingsOf(comparison).winner).toBeUndefined();
    expect(answerOf(comparison).headline).toMatch(/^Only changes with side effects meet the goal\./);
  });

  it('is not advised if its gain may be chance', () => {
    const comparison = withLatencies(0.6, 1.2, 0.9);
    const lines = remedySections(comparison, comparison.remedies, (_, text) => text, 80).flat();
    expect([answerOf(comparison).headline, ...lines].join('\n')).not.toMatch(/Gains that assume|gains, but|To try one/);
  });
});

it('named changes lead with the cheapest harmless one that meets the goal, and their files stay ordered by gain', () => {
  const { scenario } = subjectOf(pool(`${LATENCY} < 200ms`));
  const rows = {
    baseline: [0.4, 0, 1],
    dear: [0.1, 900, 1],
    cheap: [0.15, 300, 1],
    close: [0.2, 100, 1],
    shedding: [0.05, 0, 0.5],
  };
  const runs = Object.values(rows).flatMap(([latency, cost, available], variant) =>
    runsOf(
      [-2, -1, 0, 1, 2].map((noise) => ({
        'availability.requests': available,
        [LATENCY]: latency + noise / 1000,
        'cost.perYear': cost,
      })),
      variant,
    ),
  );
  const changes = Object.keys(rows)
    .slice(1)
    .map((name) => ({ name, settings: [] }));
  const comparison = assembleComparison(runs, {
    version: '',
    scenario: { name: '', description: '', sha256: '', text: '', overrides: [] },
    text: '',
    metrics: [],
    interrupted: false,
    axes: [axisOfChanges(changes)],
    changes,
    expect: scenario.expect,
  });
  expect(findingsOf(comparison).winner?.variant).toBe(2);
  expect(answerOf(comparison).details).toContain('Cheaper, but undecided: close.');
  expect(changeTable(comparison.changes!, comparison).map((row) => `${row[0]}: ${row.at(-1)}`)).toEqual([
    'change: goal',
    'cheap: met',
    'dear: met',
    'shedding: met, with side effects',
    'close: undecided',
  ]);
  expect(changesTable(comparison.changes!).rows.map(({ change }) => change)).toEqual([
    'shedding',
    'dear',
    'cheap',
    'close',
  ]);
});

import { describe, expect, it } from 'vitest';
import { answerOf, answerSentence } from '../../../src/report/comparison/headline.ts';
import { around, BALANCER, beside, compare, P99, QUEUE, RATE } from './invented-runs.ts';
import { tableText } from './table-text.ts';

const answer = (...of: Parameters<typeof compare>): string => answerSentence(compare(...of));
const table = (...of: Parameters<typeof compare>): string => tableText(compare(...of));
const LOWEST = 'Lowest 99th-percentile latency';
const [slow, quick, quickToo] = [around(0.2), around(0.1, 1), around(0.1, 2)];
const AVAILABLE = {
  expression: 'availability.requests >= 99%',
  metric: 'availability.requests',
  operator: '>=',
  value: 0.99,
} as const;

describe('the answer with one choice', () => {
  it('names the best, against the worst', () => {
    const rows = [slow, quick, around(0.15)];
    expect(answer(rows)).toBe(`${LOWEST}: Maglev.`);
    expect(table(rows)).toMatch(/\nMaglev \| 10\d ms \| best\nJump-hash \| 15\d ms\nRandom \| 20\d ms$/);
  });

  it('calls a significant lead within the margin a tie', () => {
    const rows = [slow, quick, around(0.103, 1)];
    expect(answer(rows)).toBe(`${LOWEST}: Balancer = Maglev or Jump-hash (a tie).`);
    expect(table(rows)).toMatch(/\nMaglev .* tie\nJump-hash .* tie\n/);
  });

  it('calls a tie a tie, and says how its variants differ in another metric', () => {
    const rows = [
      beside(slow, { 'cost.perYear': 1 }),
      beside(quick, { 'cost.perYear': 1 }),
      beside(quickToo, { 'cost.perYear': 9 }),
    ];
    const text = table(rows, { metrics: [P99, 'cost.perYear'] });
    expect(text).toMatch(/^Maglev .* tie \| \$1$/m);
    expect(text).toMatch(/^Jump-hash .* tie \| \$9$/m);
  });

  it('finds no difference where there is none, and states that of a later metric as a fact', () => {
    const rows = [beside(quick, { 'cost.perYear': 1000 }), beside(quickToo, { 'cost.perYear': 2000 })];
    expect(answer(rows, { axes: [BALANCER] })).toBe('All choices tie for the lowest 99th-percentile latency.');
    expect(answer(rows, { axes: [BALANCER], metrics: [P99, 'cost.perYear'] })).toBe(
      '99th-percentile latency: a tie, less than 10 % apart (100 ms to 101 ms). Lowest cost per year: Balancer = a.',
    );
  });

  it.each([2, 3, 5])('names a winner that is ahead by the same large amount with each of %i seeds', (count) => {
    const axes = [{ path: 'services.web.balancer', values: ['a', 'b', 'c', 'd', 'e', 'f'] }];
    const rows = [0.97, 0.77, 0.57, 0.37, 0.27, 0.17].map((time) => Array(count).fill({ 'availability.time': time }));
    expect(answer(rows, { axes, metrics: ['availability.time'] })).toBe('Highest availability by time: Balancer = a.');
  });

  it.each([
    [
      'clients.web.retry',
      '{attempts: 3, budget: 10%}',
      '{attempts: 1}',
      'Retry: attempts = 3, budget = 10 %',
      'attempts = 1',
    ],
    ['services.web.balancer', '{ring-hash: {virtualNodes: 8}}', 'random', 'Ring-hash (virtual nodes = 8)', 'Random'],
    ['services.web.healthChecks.every', '500ms', '8s', 'Health-check interval = 500 ms', '8 s'],
  ])('puts the values of %s into words', (path, first, second, best, worst) => {
    const axes = [{ path, values: [first, second] }];
    expect(answer([quick, slow], { axes })).toBe(`${LOWEST}: ${best}.`);
    expect(table([quick, slow], { axes })).toContain(`\n${worst} | 200 ms`);
  });

  it.each([
    [P99, /^Lowest .*: Balancer = b\.$/],
    ['latency.web.call.mean', /^The variants cannot be ranked/],
  ])('does not let a short timeout win by %s', (metric, expected) => {
    const measured = compare(
      [quick, slow].map((row) => row.map((each) => ({ [metric]: each }))),
      { axes: [BALANCER], metrics: [metric] },
    );
    const [first, second] = measured.variants;
    const variants = [{ ...first, means: [{ ...first.means[0]!, censored: true as const }] }, second];
    expect(answerSentence({ ...measured, variants })).toMatch(expected);
    expect(tableText({ ...measured, variants })).toMatch(/^a \| ≥/m);
  });

  it('ranks nothing if nothing differs, or with one seed', () => {
    expect(answer([slow, slow, slow])).toMatch(/^No metric differs between the variants/);
    expect(answer([[1], [2], [3]])).toBe('One seed cannot rank the variants. 99th-percentile latency: 1 s to 3 s.');
  });

  it('calls nothing best where neither direction is better, nor among conditions', () => {
    const load = (of: readonly number[]): Record<string, number>[] => of.map((each) => ({ 'load.web.mean': each }));
    expect(answer([load(slow), load(quick)], { metrics: ['load.web.mean'], axes: [BALANCER] })).toMatch(
      /^Mean requests per node: 0\.10\d to 0\.20\d\.$/,
    );
    expect(answer([quick, slow], { axes: [RATE] })).toMatch(/^99th-percentile latency: 10\d ms to 20\d ms\.$/);
    expect(answer([quick, slow], { axes: [{ ...RATE, role: 'choice' }] })).toBe(`${LOWEST}: Offered load = 1/s.`);
  });
});

describe('the answer with several axes', () => {
  const winners = (text: string) => text.match(/^\S+ \| \S+(?=.* best$)/gm);

  it('says that the winner changes with a condition, in either order of the axes', () => {
    for (const comparison of [
      compare([slow, around(1), quick, around(2)], { axes: [BALANCER, RATE] }),
      compare([slow, quick, around(1), around(2)], { axes: [RATE, BALANCER] }),
    ]) {
      expect(answerSentence(comparison)).toBe('The best choice depends on the offered load.');
      expect(winners(tableText(comparison))).toEqual(['1/s | b', '9/s | a']);
    }
  });

  it('marks each winner along a sweep', () => {
    const axes = [BALANCER, { ...RATE, values: ['9/s', '1/s', '5/s'] }];
    const rows = [9, 1, 2, 7, 2, 3].map((mean) => around(mean));
    expect(winners(table(rows, { axes }))).toEqual(['9/s | b', '1/s | a', '5/s | a']);
  });

  it.each(['waitTime', 'endpoints.get.errors', 'availability', 'serviceTime.exponential'])(
    'takes %s for a condition',
    (key) => {
      const axes = [BALANCER, { path: `services.web.${key}`, values: ['1', '2'] }];
      expect(answer([slow, around(2), quick, around(1)], { axes })).toBe(`${LOWEST}: Balancer = b.`);
    },
  );

  it('names a choice that leads everywhere', () => {
    const axes = [BALANCER, RATE];
    expect(answer([slow, around(3), quick, around(1.5)], { axes })).toBe(`${LOWEST}: Balancer = b.`);
    expect(answer([quickToo, around(2), quick, around(1)], { axes })).toBe(
      `${LOWEST}: Balancer = b (best or tied in each case).`,
    );
  });

  it('names the best combination of two choices, or what a tie has in common', () => {
    const axes = [BALANCER, QUEUE];
    expect(answer([around(0.6), slow, around(0.3), quick], { axes })).toBe(`${LOWEST}: Balancer = b, LIFO.`);
    expect(answer([slow, quick, slow, quickToo], { axes })).toBe(`${LOWEST}: LIFO.`);
    expect(answer([slow, quick, quick, quickToo], { axes })).toBe(
      '3 choices tie for the lowest 99th-percentile latency.',
    );
  });

  it('has a column for each axis, with the conditions first', () => {
    const rows = [1, 2, 3, 4, 5, 6, 7, 8].map((seconds) => [seconds, seconds, seconds]);
    expect(table(rows, { axes: [BALANCER, QUEUE, RATE] }).split('\n')).toEqual([
      'Offered load | Balancer | Queue | 99th-percentile latency',
      '1/s | a | FIFO | 1 s | best',
      '1/s | a | LIFO | 3 s',
      '1/s | b | FIFO | 5 s',
      '1/s | b | LIFO | 7 s',
      '9/s | a | FIFO | 2 s | best',
      '9/s | a | LIFO | 4 s',
      '9/s | b | FIFO | 6 s',
      '9/s | b | LIFO | 8 s',
    ]);
  });
});

describe('requirements and harms', () => {
  const rows = (first: Record<string, number>) => {
    const sound = { 'availability.requests': 1, violations: 0, 'stores.store.lostWrites': 0, 'cost.perYear': 1000 };
    return [beside(quick, { ...sound, ...first }), beside(slow, sound), beside(around(0.3), sound)];
  };

  it('keep a variant that misses a requirement from being the best, unless the expectation is none', () => {
    const lossy = rows({ 'availability.requests': 0.9 });
    expect(answer(lossy, { expect: [AVAILABLE] })).toBe(`${LOWEST} within the requirements: Maglev.`);
    expect(answer(lossy, { expect: [AVAILABLE], disqualify: false })).toBe(`${LOWEST}: Random.`);
    expect(answer(lossy, { expect: [{ ...AVAILABLE, operator: '<' }] })).toBe(`${LOWEST}: Random.`);
    expect(
      answer(lossy, {
        expect: [{ ...AVAILABLE, expression: 'availability.requests > 100%', operator: '>', value: 1 }],
      }),
    ).toBe('No variant meets the requirements: success rate > 100 %.');
  });

  it('name a variant that would be better but is ruled out', () => {
    expect(table(rows({ 'availability.requests': 0.9 }), { expect: [AVAILABLE] })).toMatch(
      /^Random \| 10\d ms \| ruled out \| 90 %$/m,
    );
  });

  it('always show violations and lost writes', () => {
    expect(answer(rows({ violations: 1 }), { disqualify: false })).toBe(
      `${LOWEST} within the requirements: Maglev. Violates an invariant: Random.`,
    );
    expect(answer(rows({ 'stores.store.lostWrites': 2 }))).toBe(`${LOWEST}: Random. Loses data: Random.`);
    expect(table(rows({ 'stores.store.lostWrites': 2 }))).toMatch(/writes lost.*\nRandom .* \| 2\nMaglev .* \| 0\n/);
  });

  it('name a choice once if it loses writes in every condition', () => {
    const lossy = beside(quick, { 'stores.store.lostWrites': 2 });
    const safe = beside(slow, { 'stores.store.lostWrites': 0 });
    const axes = [
      { ...BALANCER, values: ['random', 'maglev'] },
      { ...RATE, values: ['10/s', '20/s'] },
    ];
    expect(answerOf(compare([lossy, lossy, safe, safe], { axes })).caveat).toBe('Loses data: Random.');
  });

  it('have the price of a choice that wins only in the conditions with the smaller gap', () => {
    const [dear, cheap] = [{ 'cost.perYear': 3000 }, { 'cost.perYear': 1000 }];
    const runs = [beside(quick, dear), beside(around(0.9), dear), beside(slow, cheap), beside(slow, cheap)];
    const axes = [
      { ...BALANCER, values: ['random', 'maglev'] },
      { ...RATE, values: ['10/s', '20/s'] },
    ];
    expect(table(runs, { axes })).toMatch(/^10\/s \| Random .* best \| \$3,000\n10\/s \| Maglev .* \$1,000$/m);
  });

  it('have the price that all variants of a tie share', () => {
    const [dear, cheap] = [{ 'cost.perYear': 3000 }, { 'cost.perYear': 1000 }];
    expect(table([beside(quick, dear), beside(quickToo, dear), beside(slow, cheap)])).toMatch(
      /Cost per year(\n.* tie \| \$3,000){2}\nJump-hash .* \$1,000$/,
    );
  });

  it('give the value and the price of a variant in one row', () => {
    const priced = [
      [quick, 3000],
      [around(0.15), 1000],
      [slow, 2000],
    ] as const;
    expect(table(priced.map(([runs, cost]) => beside(runs, { 'cost.perYear': cost })))).toMatch(
      /^Maglev \| 15\d ms \| \$1,000$/m,
    );
  });

  it('have a column for availability or cost, although neither was requested', () => {
    expect(table(rows({ 'availability.requests': 0.74 }))).toMatch(/Success rate\nRandom .* 74 %\nMaglev .* 100 %\n/);
    expect(table(rows({ 'cost.perYear': 2000 }))).toMatch(/Cost per year\nRandom .* \$2,000\nMaglev .* \$1,000\n/);
    expect(table(rows({}))).not.toMatch(/Availability|Cost/);
  });
});

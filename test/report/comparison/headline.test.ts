import { describe, expect, it } from 'vitest';
import { answerOf, answerSentence } from '../../../src/report/comparison/headline.ts';
import { around, BALANCER, beside, compare, P99, QUEUE, RATE } from './invented-runs.ts';
import { tableText } from './table-text.ts';

const answer = (...of: Parameters<typeof compare>): string => answerSentence(compare(...of));
const table = (...of: Parameters<typeof compare>): string => tableText(compare(...of));
const LOWEST = 'the lowest 99th-percentile latency';
/** The claim of an answer, without the values after its colon. */
const claim = (...of: Parameters<typeof compare>): string => answer(...of).replace(/: (from )?(about )?[≥\d].*/, '');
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
    expect(answer(rows)).toMatch(
      /^Maglev has the lowest 99th-percentile latency: 10\d ms, against 15\d ms to 20\d ms for the other two\.$/,
    );
    expect(table(rows)).toMatch(/\nMaglev \| 10\d ms \| best\nJump-hash \| 15\d ms\nRandom \| 20\d ms$/);
  });

  it('calls a significant lead within the margin a tie', () => {
    const rows = [slow, quick, around(0.103, 1)];
    expect(answer(rows)).toMatch(
      /^Maglev and Jump-hash tie for the lowest .*: 10\d ms to 10\d ms, against 20\d ms for Random\.$/,
    );
    expect(table(rows)).toMatch(/\nMaglev .* tie\nJump-hash .* tie\n/);
  });

  it('keeps a rival that may be as good apart from those that are worse', () => {
    const rows = [around(40), Array(8).fill(4), [5, 3, 7, 2, 4, 5, 3, 5]];
    expect(answer(rows)).toMatch(
      /^Maglev has the lowest .*: 4 s, against 40\.\d s for Random\. Jump-hash may be as good, with 4\.\d s\.$/,
    );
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
    expect(answer(rows, { axes: [BALANCER] })).toBe(`Balancer = a and b tie for ${LOWEST}: 100 ms to 101 ms.`);
    expect(answer(rows, { axes: [BALANCER], metrics: [P99, 'cost.perYear'] })).toBe(
      `Balancer = a and b tie for ${LOWEST}: 100 ms to 101 ms. Balancer = a has the lowest cost per year: $1,000, against $2,000 for balancer = b.`,
    );
  });

  it.each([2, 3, 5])('names a winner that is ahead by the same large amount with each of %i seeds', (count) => {
    const axes = [{ path: 'services.web.balancer', values: ['a', 'b', 'c', 'd', 'e', 'f'] }];
    const rows = [0.97, 0.77, 0.57, 0.37, 0.27, 0.17].map((time) => Array(count).fill({ 'availability.time': time }));
    expect(answer(rows, { axes, metrics: ['availability.time'] })).toBe(
      'Balancer = a has the highest availability by time: 97 %, against 17 % to 77 % for the other five.',
    );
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
    expect(claim([quick, slow], { axes })).toBe(`${best} has ${LOWEST}`);
    expect(table([quick, slow], { axes })).toContain(`\n${worst} | 200 ms`);
  });

  it.each([
    [P99, /^Balancer = b has the lowest .*, against ≥ 10\d ms for balancer = a\.$/],
    ['latency.web.call.mean', /^Mean latency ranges from ≥ 10\d ms .* to 20\d ms .*\. The variants cannot be ranked/],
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
    expect(answer([slow, slow, slow])).toMatch(
      /^99th-percentile latency is 20\d ms in every variant\. No metric differs/,
    );
    expect(answer([[1], [2], [3]])).toBe(
      '99th-percentile latency ranges from 1 s with Random to 3 s with Jump-hash. One seed cannot rank the variants.',
    );
  });

  it('calls nothing best where neither direction is better, nor among conditions', () => {
    const load = (of: readonly number[]): Record<string, number>[] => of.map((each) => ({ 'load.web.mean': each }));
    expect(answer([load(slow), load(quick)], { metrics: ['load.web.mean'], axes: [BALANCER] })).toMatch(
      /^Mean requests per node range from 0\.10\d with balancer = b to 0\.20\d with balancer = a\.$/,
    );
    expect(answer([quick, slow], { axes: [RATE] })).toMatch(
      /^99th-percentile latency rises from 10\d ms to 20\d ms as the offered load goes from 1\/s to 9\/s\.$/,
    );
    expect(claim([quick, slow], { axes: [{ ...RATE, role: 'choice' }] })).toBe(`Offered load = 1/s has ${LOWEST}`);
  });
});

describe('the answer of a sweep', () => {
  const SERVERS = { path: 'services.web.instances', values: ['4', '1', '2'] };
  const exactly = (means: number[], metric = P99) => means.map((mean) => Array(5).fill({ [metric]: mean }));

  it('says from what to what the metric moves, in the order of the settings', () => {
    expect(answer(exactly([1, 8, 3]), { axes: [SERVERS] })).toBe(
      `99th-percentile latency falls from 8 s to 1 s as the number of instances goes from 1 to 4. 4 instances have ${LOWEST}.`,
    );
  });

  it('does not hide a turning point between its ends', () => {
    expect(answer(exactly([5, 8, 3]), { axes: [SERVERS] })).toContain(
      'goes from 8 s to 5 s as the number of instances goes from 1 to 4, with a low of 3 s at 2. 2 instances have',
    );
    const axes = [BALANCER, { ...RATE, values: ['1/s', '5/s', '9/s'] }];
    expect(answer(exactly([1, 4, 2, 5, 6, 7]), { axes })).toContain(
      'from 1 s at offered load = 1/s through 4 s at 5/s to 2 s at 9/s, against 5 s to 7 s for balancer = b.',
    );
  });

  it('names the knee of a line that levels off', () => {
    expect(answer(exactly([1, 9, 1.2]), { axes: [SERVERS] })).toContain('from 1 to 4, and is already 1.2 s at 2.');
    expect(answer(exactly([1, 90, 4]), { axes: [SERVERS] })).not.toContain('already');
  });

  it('gives the highest and the lowest line if no axis is a choice', () => {
    const axes = [
      { path: 'services.web.serviceTime', values: ['1ms', '2ms'] },
      { ...RATE, values: ['1/s', '5/s', '9/s'] },
    ];
    expect(answer(exactly([1, 2, 3, 2, 4, 6]), { axes })).toBe(
      '99th-percentile latency rises from 2 s to 6 s at service time = 2 ms as the offered load goes from 1/s to 9/s, against 1 s to 3 s at service time = 1 ms.',
    );
  });

  it('gives the shared values of a tie', () => {
    const axes = [{ ...SERVERS, values: ['3', '5'] }, RATE];
    expect(answer([quick, slow, quickToo, around(0.2, 1)], { axes })).toMatch(
      /^3 and 5 instances tie for .* in every case: from 100 ms–101 ms at offered load = 1\/s to 200 ms–201 ms at 9\/s\.$/,
    );
  });

  it('has the verbs of a plural title', () => {
    const metric = 'stores.db.staleReads';
    expect(answer(exactly([0.01, 0.08, 0.03], metric), { axes: [SERVERS], metrics: [metric] })).toMatch(
      /^Reads .* fall from 8 % to 1 % .* have the fewest reads/,
    );
  });
});

describe('the answer with several axes', () => {
  const winners = (text: string) => text.match(/^\S+ \| \S+(?=.* best$)/gm);

  it('says that the winner changes with a condition, in either order of the axes', () => {
    for (const comparison of [
      compare([slow, around(1), quick, around(2)], { axes: [BALANCER, RATE] }),
      compare([slow, quick, around(1), around(2)], { axes: [RATE, BALANCER] }),
    ]) {
      expect(answerSentence(comparison)).toMatch(
        /^The best choice depends on the offered load: balancer = b has the lowest .* at 1\/s \(10\d ms against 20\d ms\), and balancer = a at 9\/s \(1\D.* against 2\D.*\)\.$/,
      );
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
      expect(claim([slow, around(2), quick, around(1)], { axes })).toBe(`Balancer = b has ${LOWEST} in every case`);
    },
  );

  it('names a choice that leads everywhere', () => {
    const axes = [BALANCER, RATE];
    expect(answer([slow, around(3), quick, around(1.5)], { axes })).toMatch(
      /^Balancer = b has .* in every case: from 10\d ms at offered load = 1\/s to 1\.5\d s at 9\/s, against 20\d ms to 3\.0\d s for balancer = a\.$/,
    );
    expect(claim([quickToo, around(2), quick, around(1)], { axes })).toBe(
      `Balancer = b has or shares ${LOWEST} in every case`,
    );
  });

  it('gives the values of the named condition in which the choices differ most', () => {
    const axes = [
      BALANCER,
      { path: 'clients.web.keys', values: ['x', 'y'], names: ['Even', 'Skewed'], role: 'condition' as const },
    ];
    expect(answer([slow, around(0.9), quick, around(0.3)], { axes })).toMatch(
      /in every case: 30\d ms with “Skewed”, against 90\d ms for balancer = a\.$/,
    );
  });

  it('names the best combination of two choices, or what a tie has in common', () => {
    const axes = [BALANCER, QUEUE];
    expect(claim([around(0.6), slow, around(0.3), quick], { axes })).toBe(`Balancer = b with LIFO has ${LOWEST}`);
    expect(claim([slow, quick, slow, quickToo], { axes })).toBe(`LIFO has ${LOWEST}`);
    expect(claim([slow, quick, quick, quickToo], { axes })).toBe(
      `Balancer = a with LIFO, Balancer = b with FIFO and Balancer = b with LIFO tie for ${LOWEST}`,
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
    expect(claim(lossy, { expect: [AVAILABLE] })).toBe(`Maglev has ${LOWEST} within the requirements`);
    expect(claim(lossy, { expect: [AVAILABLE], disqualify: false })).toBe(`Random has ${LOWEST}`);
    expect(claim(lossy, { expect: [{ ...AVAILABLE, operator: '<' }] })).toBe(`Random has ${LOWEST}`);
    expect(
      answer(lossy, {
        expect: [{ ...AVAILABLE, expression: 'availability.requests > 100%', operator: '>', value: 1 }],
      }),
    ).toMatch(/^No variant meets the requirements: success rate > 100 %\. 99th-percentile latency ranges from 10\d ms/);
  });

  it('name a variant that would be better but is ruled out', () => {
    expect(table(rows({ 'availability.requests': 0.9 }), { expect: [AVAILABLE] })).toMatch(
      /^Random \| 10\d ms \| ruled out \| 90 %$/m,
    );
  });

  it('always show violations and lost writes', () => {
    expect(answer(rows({ violations: 1 }), { disqualify: false })).toMatch(
      /^Maglev has .* within the requirements: .*\. Violates an invariant: Random\.$/,
    );
    expect(answer(rows({ 'stores.store.lostWrites': 2 }))).toMatch(/^Random has the lowest .*\. Loses data: Random\.$/);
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

it('does not claim a case for a leader in which its rival leads', () => {
  const noisy = (mean: number) => [-2, 2, -1, 1, -3, 3, 0, 0].map((offset) => mean + offset);
  const rows = [noisy(10), noisy(10), noisy(10.1), noisy(10.1).reverse(), noisy(10.1).reverse(), noisy(10).reverse()];
  const axes = [
    { ...BALANCER, values: ['random', 'maglev'] },
    { ...RATE, values: ['1/s', '2/s', '3/s'] },
  ];
  expect(claim(rows, { axes })).toBe(`Random has ${LOWEST} in 2 of 3 cases, but that may be chance`);
});

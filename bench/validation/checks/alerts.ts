/**
 * How soon alerts tell of an outage. A burn rate b over a window w fires once the requests that failed are b · (1 − objective) of
 * those in the window: after b · (1 − objective) · w / share, if a share of them fails and that is less than w. One that waits for
 * a machine to be silent for d hears of it at the next scrape, and looks at the next evaluation: after d plus half of both
 * intervals on average, and all of both at worst.
 *
 * Source: the parameters of "The Site Reliability Workbook", table 5-8, and arithmetic.
 */
import { MINUTE, toSeconds } from '../../../src/core/time.ts';
import type { Override } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import type { Check, Figure } from '../check.ts';
import { loadScenario } from '../load-scenario.ts';

/** Seconds from `since` until each alert fires for the first time. */
function firstFirings(overrides: readonly Override[], seed: number, since: number): Map<string, number> {
  const fired = new Map<string, number>();
  runScenario(loadScenario('burn-rates', overrides), seed, {
    watch: (trace) =>
      trace.subscribe('alert', ({ alert, change, time }) => {
        if (change === 'firing' && !fired.has(alert)) fired.set(alert, toSeconds(time - since));
      }),
  });
  return fired;
}

/** Requests a second, of which a share comes from where nobody answers. */
const RATE = 2;

const rates = (share: number): Override[] => [
  ['clients.near.arrivals.constant', `${(RATE * (1 - share)).toFixed(4)}/s`],
  ['clients.far.arrivals.constant', `${(RATE * share).toFixed(4)}/s`],
];

const OUTAGES: readonly { readonly name: string; readonly overrides: readonly Override[] }[] = [
  {
    name: 'all fail',
    overrides: [
      ['duration', '5min'],
      ['faults', '[{partition: [n1, rest], at: 1min, for: 4min}]'],
    ],
  },
  { name: '10 %', overrides: [['duration', '30min'], ...rates(0.1)] },
  { name: '2 %', overrides: [['duration', '2h'], ...rates(0.02)] },
  { name: '1 %', overrides: rates(0.01) },
];

/** By outage: seconds for a burn rate of 14.4 over an hour and of 6 over six. Infinity: never. */
const EXPECTED: readonly (readonly [fast: number, slow: number])[] = [
  [51.84, 129.6],
  [518.4, 1296],
  [2592, 6480],
  [Number.POSITIVE_INFINITY, 12_960],
];

/** Figures are a second or two late, and single requests are worth some seconds where few fail. */
const LATE = { kind: 'band', below: 0.01, above: 0.06 } as const;

const burnRateFigures = OUTAGES.flatMap(({ name }, outage): Figure[] =>
  EXPECTED[outage].map((expected, alert) => {
    const burn = ['14.4 over 1 h', '6 over 6 h'][alert];
    if (expected < Number.POSITIVE_INFINITY)
      return { quantity: `${name}: ${burn}, s`, expected, nullValue: 0, tolerance: LATE };
    return { quantity: `${name}: ${burn}, times`, expected: 0, nullValue: 1, tolerance: { kind: 'absolute', by: 0 } };
  }),
);

const SILENT: readonly Override[] = [
  ['duration', '10min'],
  ['faults', '[{crash: n1, at: 2min, for: 8min}]'],
  ['alerts', '{silent: {expr: up == 0, for: 5min}}'],
  ['monitoring', '{}'],
  ['expect', '[]'],
];

export const alerts: readonly Check[] = [
  {
    name: 'alerts/burn-rates',
    title: 'Burn rates, objective 99.9 % over 30 days',
    source: 'The Site Reliability Workbook, table 5-8, and arithmetic',
    exercised: 'whole simulator: burn-rates.yaml',
    nullModel: 'an alert fires at the first failed request',
    figures: burnRateFigures,
    trials: { full: 1, short: 1 },
    simulate: () =>
      OUTAGES.flatMap(({ overrides }, outage) => {
        const fired = firstFirings(overrides, 1, MINUTE);
        return ['burn-1h', 'burn-6h'].map((alert, i) => {
          const after = fired.get(alert);
          if (EXPECTED[outage][i] === Number.POSITIVE_INFINITY) return { value: after === undefined ? 0 : 1 };
          return { value: after ?? Number.POSITIVE_INFINITY };
        });
      }),
  },
  {
    name: 'alerts/silent-machine',
    title: 'A machine silent for 5 min, intervals of 15 s',
    source: 'closed form',
    exercised: 'whole simulator: burn-rates.yaml, its machine crashes',
    nullModel: 'scrapes and evaluations add no delay; for the shortest time, `for` is ignored',
    figures: [
      { quantity: 'crash to alert, mean, s', expected: 315, nullValue: 300, tolerance: { kind: 'absolute', by: 2 } },
      { quantity: 'shortest, s', expected: 300, nullValue: 0, tolerance: { kind: 'band', below: 0, above: 0.02 } },
      { quantity: 'longest, s', expected: 330, nullValue: 300, tolerance: { kind: 'band', below: 0.02, above: 0 } },
    ],
    trials: { full: 300, short: 30 },
    simulate(trials) {
      const times = Array.from(
        { length: trials },
        (_, run) => firstFirings(SILENT, run + 1, 2 * MINUTE).get('silent') ?? Number.POSITIVE_INFINITY,
      );
      return [
        { value: times.reduce((sum, time) => sum + time, 0) / times.length },
        { value: Math.min(...times) },
        { value: Math.max(...times) },
      ];
    },
  },
];

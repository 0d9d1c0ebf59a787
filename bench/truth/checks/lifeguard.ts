/**
 * What each part of Lifeguard spares healthy members, set up as the paper's interval experiment: of 128 agents of Consul, C at
 * once are blocked for D, then free for I, and so on for two minutes. A false positive is a member that is never blocked and is
 * held for failed, once for each member that comes to believe it.
 *
 * The paper sums over all 432 combinations, ten times each; here each is taken once. The values of C, D and I have not been
 * checked against the paper's text. The order and the factors of ten are held, not the digits.
 *
 * Source: Dadgar, Phillips and Currey, "Lifeguard" (DSN 2018), table of false positives.
 */
import type { ParameterValues } from '../../../src/core/parameters.ts';
import { MILLISECOND } from '../../../src/core/time.ts';
import { type Anomalies, blockedMembers } from '../blocked-members.ts';
import type { Check, Figure } from '../check.ts';
import { ratioOfSums } from '../statistics.ts';

/** False positives in the paper, the most first. */
const VARIANTS: readonly (readonly [name: string, count: number, options: ParameterValues])[] = [
  ['SWIM', 339_002, {}],
  ['Buddy System', 318_935, { buddy: true }],
  ['LHA-Probe', 229_574, { lhaProbe: true }],
  ['LHA-Suspicion', 10_174, { lhaSuspicion: true }],
  ['all three', 5193, { buddy: true, lhaProbe: true, lhaSuspicion: true }],
];
const [[, PLAIN], ...PARTS] = VARIANTS;

/** As Consul had it then. */
const CONSUL = { suspicionMultiplier: 5, tags: 115 };

/** Members blocked at once; for how long, and how long not, in milliseconds. */
const CONCURRENT = [1, 4, 8, 12, 16, 20, 24, 28, 32];
const DURATIONS = [128, 512, 2048, 8192, 16_384, 32_768];
const INTERVALS = [1, 4, 16, 64, 256, 1024, 4096, 16_384];

const anomalies = (concurrent: number, duration: number, interval: number): Anomalies => ({
  members: 128,
  concurrent,
  duration: duration * MILLISECOND,
  interval: interval * MILLISECOND,
});

/** Ninth after ninth, each with every pair of D and I. The steps keep C from rising with D or I. */
const GRID = CONCURRENT.flatMap((_, ninth) =>
  DURATIONS.flatMap((duration, d) =>
    INTERVALS.map((interval, i) =>
      anomalies(CONCURRENT[(4 * i + 2 * d + ninth) % CONCURRENT.length], duration, interval),
    ),
  ),
);
/** For a single trial: members that never catch up with what has waited for them, where LHA-Probe matters as well. */
const BACKLOG = anomalies(24, 2048, 1);

export const lifeguardFalsePositives: Check = {
  name: 'detection/lifeguard',
  title: 'False positives with parts of Lifeguard',
  source: 'Dadgar, Phillips and Currey 2018, table of false positives',
  exercised: 'swim, 128 members of which some are blocked in sending and receiving',
  figures: [
    ...PARTS.map(
      ([name, count]): Figure => ({
        quantity: `${name} ÷ SWIM, log₁₀`,
        expected: Math.log10(count / PLAIN),
        tolerance: { kind: 'absolute', by: 0.5 },
      }),
    ),
    ...PARTS.map(
      ([name, count], before): Figure => ({
        quantity: `order: ${name} ÷ ${VARIANTS[before][0]}`,
        expected: 0,
        tolerance: { kind: 'below', by: 1 },
        needsAllTrials: count > 0.9 * VARIANTS[before][1],
      }),
    ),
  ],
  trials: { full: GRID.length, short: 1 },
  simulate(trials) {
    const cases = trials === 1 ? [BACKLOG] : GRID.slice(0, trials);
    const counts = VARIANTS.map(([, , parts]) =>
      cases.map((each, seed) => blockedMembers(each, { ...CONSUL, ...parts }, seed)),
    );
    const [plain, ...withParts] = counts;
    return [
      ...withParts.map((each) => ({ value: Math.log10(ratioOfSums(each, plain).value) })),
      ...withParts.map((each, before) => ratioOfSums(each, counts[before])),
    ];
  },
};

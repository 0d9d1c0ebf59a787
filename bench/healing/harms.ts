/** The harms that must be no greater after a healed fault than without it. */
import { SECONDS, type Trial } from './generate.ts';
import type { Observed, Request } from './observe.ts';

export interface Harm {
  of(run: Observed, trial: Trial): number;
  /** An excess up to this is not reported. */
  readonly margin: number;
  /** A total of the whole run, from which the part of the first fault must be subtracted. */
  readonly isTotal?: true;
}

type Period = (trial: Trial) => readonly [fromSeconds: number, toSeconds: number];

/** Health checks and failovers take 10 s. A backoff that doubles can also outlast a fault by as long as the fault has lasted. */
const recoveredAt = ({ firstSeconds }: Trial): number => SECONDS.first + 2 * firstSeconds + 10;
const RECOVERY: Period = (trial) => [recoveredAt(trial), recoveredAt(trial) + 20];
/** Later requests may be in flight at the second fault. */
const REST: Period = () => [SECONDS.second - 35, SECONDS.second - 5];
const SECOND_FAULT: Period = () => [SECONDS.second, SECONDS.end];
const END: Period = () => [SECONDS.end - 10, SECONDS.end];

const within = ({ requests }: Observed, [from, to]: ReturnType<Period>): Request[] =>
  requests.filter(({ atSeconds }) => atSeconds >= from && atSeconds < to);

const lostIn = (period: Period): Harm => ({
  of: (run, trial) => within(run, period(trial)).filter(({ latencySeconds }) => latencySeconds === undefined).length,
  margin: 2,
});

const latencyIn = (period: Period): Harm => ({
  of(run, trial) {
    const latencies = within(run, period(trial)).flatMap(({ latencySeconds }) => latencySeconds ?? []);
    return latencies.reduce((sum, each) => sum + each, 0) / Math.max(1, latencies.length);
  },
  margin: 0.002,
});

const sumOf = (names: RegExp, margin: number): Harm => ({
  of: ({ metrics }) => Object.entries(metrics).reduce((sum, [name, value]) => sum + (names.test(name) ? value : 0), 0),
  margin,
});

const totalOf = (names: RegExp, margin: number): Harm => ({ ...sumOf(names, margin), isTotal: true });

export const HARMS = {
  'latency after healing': latencyIn(RECOVERY),
  'lost requests after healing': lostIn(RECOVERY),
  'latency after the rest': latencyIn(REST),
  'lost requests after the rest': lostIn(REST),
  'lost requests in the second fault': lostIn(SECOND_FAULT),
  'lost requests at the end': lostIn(END),
  'lost blocks': totalOf(/^files\..+\.blocksLost$/, 0),
  'lost writes': totalOf(/^stores\..+\.lostWrites$|^queues\..+\.(lost|deadLetters|expired)$/, 0),
  'backlog at the end': sumOf(/^queues\..+\.finalBacklog$|^batches\..+\.unfinished$/, 2),
  'failed jobs': totalOf(/^batches\..+\.failed$/, 0),
  'seconds without a leading worker': totalOf(/^elections\..+\.leaderless$/, 1),
  'detection errors': totalOf(/^detection\..+\.(undetected|falsePositivesByHealthy)$/, 0),
} satisfies Readonly<Record<string, Harm>>;

export type HarmName = keyof typeof HARMS;

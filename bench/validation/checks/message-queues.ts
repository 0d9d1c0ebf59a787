/**
 * Message queues against queueing theory.
 *
 * M/M/c with failing servers (Mitrany & Avi-Itzhak, "A many-server queue with service interruptions", 1968) is a Markov chain over the
 * messages and the working servers, whose balance equations are solved here. A backlog drains at the consumers' spare capacity.
 */
import { DRAINED_SHARE } from '../../../src/service-kinds/queue/measure/queue-log.ts';
import type { RunQueue } from '../../../src/service-kinds/queue/measure/queue-metrics.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import type { Check } from '../check.ts';
import { loadScenario } from '../load-scenario.ts';
import { estimate } from '../statistics.ts';

/** Rates are per second. A server fails whether it is busy or not. */
export interface FailingServers {
  readonly servers: number;
  readonly arrival: number;
  readonly service: number;
  readonly failure: number;
  readonly repair: number;
}

const MESSAGES_MAX = 150;
const SWEEPS = 4000;

/** The mean number of messages in the system, by Gauss–Seidel iteration. */
export function meanBacklog({ servers, arrival, service, failure, repair }: FailingServers): number {
  const chances = Array.from({ length: MESSAGES_MAX + 1 }, () => new Array<number>(servers + 1).fill(1));
  const at = (messages: number, up: number): number => chances[messages]?.[up] ?? 0;
  for (let sweep = 0; sweep < SWEEPS; sweep++) {
    for (let n = 0; n <= MESSAGES_MAX; n++) {
      for (let up = 0; up <= servers; up++) {
        const ofMessages = arrival * at(n - 1, up) + service * Math.min(n + 1, up) * at(n + 1, up);
        const ofServers = failure * (up + 1) * at(n, up + 1) + repair * (servers - up + 1) * at(n, up - 1);
        const leaving =
          (n < MESSAGES_MAX ? arrival : 0) + service * Math.min(n, up) + failure * up + repair * (servers - up);
        chances[n][up] = (ofMessages + ofServers) / leaving;
      }
    }
  }
  const byMessages = chances.map((row) => row.reduce((sum, chance) => sum + chance));
  return byMessages.reduce((sum, chance, n) => sum + n * chance, 0) / byMessages.reduce((sum, chance) => sum + chance);
}

const SYSTEM: FailingServers = { servers: 3, arrival: 0.5, service: 1 / 3, failure: 1 / 120, repair: 1 / 30 };
const OUTAGE_SECONDS = 1200;

function runs(count: number, overrides: Readonly<Record<string, string>> = {}): RunQueue[] {
  const scenario = loadScenario('message-queue', Object.entries(overrides));
  return Array.from({ length: count }, (_, i) => runScenario(scenario, i + 1).queues?.jobs as RunQueue);
}

const failingConsumers: Check = {
  name: 'messages/failing-consumers',
  title: 'A queue with three consumers that fail: M/M/3 with service interruptions',
  source: 'balance equations of the Markov chain',
  exercised: 'whole simulator: message-queue.yaml',
  nullModel: 'no consumer fails',
  figures: [
    {
      quantity: 'mean time from enqueue to completion, s',
      expected: meanBacklog(SYSTEM) / SYSTEM.arrival,
      nullValue: meanBacklog({ ...SYSTEM, failure: 0 }) / SYSTEM.arrival,
      // Three standard errors of 2,400 failures.
      tolerance: { kind: 'relative', by: 0.1 },
    },
  ],
  trials: { full: 20, short: 2 },
  simulate: (count) => [estimate(runs(count).map(({ latency }) => latency.sum / latency.count))],
};

const backlog = SYSTEM.arrival * OUTAGE_SECONDS;
const capacity = SYSTEM.servers * SYSTEM.service;

const drain: Check = {
  name: 'messages/drain',
  title: 'A backlog of 20 minutes drains in backlog / (capacity − arrival rate)',
  source: 'closed form',
  exercised: 'whole simulator: message-queue.yaml',
  nullModel: 'nothing arrives while the backlog drains',
  figures: [
    {
      quantity: 'time to drain 99 %, s',
      expected: ((1 - DRAINED_SHARE) * backlog) / (capacity - SYSTEM.arrival),
      nullValue: backlog / capacity,
      // Three standard errors: a run varies by 8 %.
      tolerance: { kind: 'relative', by: 0.06 },
    },
  ],
  trials: { full: 20, short: 2 },
  simulate(count) {
    const faults = `[{kill: nodes of worker, at: 0s, for: ${OUTAGE_SECONDS}s}]`;
    return [
      estimate(
        runs(count, { faults, duration: '50min', warmup: '1min' }).map(({ drainTime }) => drainTime ?? Infinity),
      ),
    ];
  },
};

export const messageQueues: readonly Check[] = [failingConsumers, drain];

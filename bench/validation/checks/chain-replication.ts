/**
 * Chain replication beside primary–backup, as its paper simulates them: 1 ms per message, 50 ms for an update where it
 * enters, 20 ms at every other replica, 5 ms for a query, and servers that take up one thing after another.
 *
 * Source: van Renesse and Schneider, "Chain Replication for Supporting High Throughput and Availability", OSDI '04: §4 counts
 * outages in messages, figure 4 has requests a second, which were read off it to about 4 %.
 */
import type { Message, ProcessId } from '../../../src/algorithms/environment.ts';
import type { ClientRequest } from '../../../src/algorithms/replication/client-request.ts';
import type { StoreConfiguration } from '../../../src/algorithms/replication/configuration/configuration.ts';
import type { LogMessage } from '../../../src/algorithms/replication/log-messages.ts';
import type { ParameterValues } from '../../../src/core/parameters.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { MILLISECOND, type Micros, SECOND } from '../../../src/core/time.ts';
import { type BareReplicas, bareReplicas } from '../bare-replicas.ts';
import type { Check, Tolerance } from '../check.ts';
import { throughput } from '../closed-loop.ts';

const SOURCE = 'van Renesse & Schneider 2004';
const MESSAGE = MILLISECOND;
const [QUERY, UPDATE, COPY] = [5 * MILLISECOND, 50 * MILLISECOND, 20 * MILLISECOND];
const KEY = 'k';
const T = 3;
const [HEAD, TAIL] = [0, T - 1];
/** Leases that outlast every run: nobody fails in it. */
const FOREVER = { failureTimeout: 1e15 };

function workOf(received: Message | ClientRequest): Micros {
  if ('command' in received) return received.command.op === 'read' ? QUERY : UPDATE;
  const message = received as LogMessage;
  return message.kind === 'log/append' ? message.updates.length * COPY : 0;
}

/** All belong to the store already. */
function settled(scheme: string, options: ParameterValues = {}): BareReplicas {
  const replicas = bareReplicas(scheme, { ...FOREVER, ...options }, T, { delayOf: () => MESSAGE, workOf });
  replicas.drain();
  return replicas;
}

function latency(op: 'read' | 'write', replica: ProcessId): number {
  const { kernel, call, drain } = settled('chain');
  const since = kernel.now;
  let heard = Number.NaN;
  call(MESSAGE, replica, { op, key: KEY, value: 1 }, () => {
    heard = kernel.now + MESSAGE;
  });
  drain();
  return (heard - since) / MILLISECOND;
}

const EXACT: Tolerance = { kind: 'relative', by: 1e-9 };

const latencies: Check = {
  name: 'chains/latency',
  title: 'Latency of a chain of three, no other request in flight',
  source: `${SOURCE}, §5.1`,
  exercised: 'chain replication, messages and work as in the paper',
  nullModel: 'the head acknowledges an update alone, and a query takes no work',
  figures: [
    { quantity: 'update, ms', expected: 94, nullValue: 52, tolerance: EXACT },
    { quantity: 'query, ms', expected: 7, nullValue: 2, tolerance: EXACT },
  ],
  trials: { full: 1, short: 1 },
  simulate: () => [{ value: latency('write', HEAD) }, { value: latency('read', TAIL) }],
};

const CLIENTS = 25;
const SHARES = [0, 0.06, 0.12, 0.3, 0.5];

interface Line {
  readonly name: string;
  readonly scheme: string;
  readonly options?: ParameterValues;
  /** Who answers queries; absent: any replica. */
  readonly reader?: ProcessId;
  /** Requests a second, for the first of `SHARES`. */
  readonly expected: readonly number[];
  readonly nullValues: readonly number[];
}

const CHAIN = [199.7, 169.2, 146.7, 65.7, 40.1];
const PRIMARY_BACKUP = [199.7, 129.4, 95.6, 54.1, 36.0];
/** From 30 % updates on, the curve is too close to the chain's for a reading to 4 % to distinguish them. */
const WEAK_READS = [573.1, 220.3, 133.5];

const LINES: readonly Line[] = [
  { name: 'chain', scheme: 'chain', reader: TAIL, expected: CHAIN, nullValues: PRIMARY_BACKUP.with(0, WEAK_READS[0]) },
  {
    name: 'primary–backup',
    scheme: 'primary-backup',
    reader: HEAD,
    expected: PRIMARY_BACKUP,
    nullValues: CHAIN.with(0, WEAK_READS[0]),
  },
  {
    name: 'chain, weak reads',
    scheme: 'chain',
    options: { reads: 'any' },
    expected: WEAK_READS,
    nullValues: CHAIN,
  },
];

function requestsPerSecond({ name, scheme, options, reader }: Line, updates: number, requests: number): number {
  const random = randomStream(1, `${name}/${updates}`);
  return throughput(settled(scheme, options), { clients: CLIENTS, requests, wire: MESSAGE }, () =>
    random() < updates
      ? { replica: HEAD, command: { op: 'write', key: KEY, value: 1 } }
      : { replica: reader ?? Math.floor(random() * T), command: { op: 'read', key: KEY } },
  );
}

const rates: Check = {
  name: 'chains/throughput',
  title: 'Requests per second from 25 clients, three replicas',
  source: `${SOURCE}, figure 4`,
  exercised: 'chain and primary–backup replication, messages and work as in the paper',
  nullModel:
    'the nearest other scheme: primary–backup for a chain, and a chain for the others; without updates, reads at one replica or at all',
  figures: LINES.flatMap(({ name, expected, nullValues }) =>
    expected.map((rate, i) => ({
      quantity: `${name}, ${Math.round(100 * SHARES[i])} % updates`,
      expected: rate,
      nullValue: nullValues[i],
      tolerance: { kind: 'relative', by: 0.04 } as const,
    })),
  ),
  trials: { full: 20_000, short: 2000 },
  simulate: (requests) =>
    LINES.flatMap((line) => line.expected.map((_, i) => ({ value: requestsPerSecond(line, SHARES[i], requests) }))),
};

/** Long beside a message. */
const TIMEOUTS = { heartbeatInterval: 10 * MILLISECOND, failureTimeout: 100 * MILLISECOND };
/** Of a message: so often somebody asks. */
const STEP = MESSAGE / 20;

/**
 * For how many messages nobody has answered `op` since the configuration service knew that `failed` is gone; 0 if somebody always
 * did. All that are left are asked all the time.
 */
export function outage(scheme: string, count: number, failed: ProcessId, op: 'read' | 'write'): number {
  let [epoch, known] = [0, Number.POSITIVE_INFINITY];
  const { kernel, call, stop } = bareReplicas(scheme, TIMEOUTS, count, {
    timers: true,
    delayOf(message) {
      if (message.kind !== 'configuration/is') return MESSAGE;
      const { configuration } = message as unknown as { readonly configuration: StoreConfiguration };
      if (configuration.epoch > epoch) [epoch, known] = [configuration.epoch, kernel.now];
      return MESSAGE;
    },
  });
  kernel.run(SECOND);
  stop(failed);
  const answers: Micros[] = [kernel.now];
  const left = Array.from({ length: count }, (_, replica) => replica).filter((replica) => replica !== failed);
  for (let at = 0; at < 5 * TIMEOUTS.failureTimeout; at += STEP) {
    for (const replica of left) {
      call(at, replica, { op, key: KEY, value: at }, (answer) => {
        if ('value' in answer) answers.push(kernel.now);
      });
    }
  }
  kernel.run(2 * SECOND);
  const end = answers.findLast((time, i) => i > 0 && time - answers[i - 1] > MESSAGE);
  return end === undefined ? 0 : (end - known) / MESSAGE;
}

/** Clients have to be told whom to ask from then on. */
const TOLD = 1;
/** Of a message: answers come a step late at most. */
const ABOUT: Tolerance = { kind: 'absolute', by: 0.1 };

const outages: Check = {
  name: 'chains/outages',
  title: 'Outages after a failure, in message delays after the configuration service detects it',
  source: `${SOURCE}, §4`,
  exercised:
    'chain and primary–backup replication and their configuration, 1 ms per message; the check adds the message that names a new head, tail or primary to the clients',
  nullModel: 'an outage is as long as the message to the clients; where the paper has none or one message, it has two',
  figures: [
    { quantity: 'head: updates', expected: 2, nullValue: TOLD, tolerance: ABOUT },
    { quantity: 'head: queries', expected: 0, nullValue: 2, tolerance: ABOUT },
    { quantity: 'tail: updates', expected: 2, nullValue: TOLD, tolerance: ABOUT },
    { quantity: 'tail: queries', expected: 2, nullValue: TOLD, tolerance: ABOUT },
    { quantity: 'middle: queries', expected: 0, nullValue: 2, tolerance: ABOUT },
    { quantity: 'backup: updates', expected: 1, nullValue: 2, tolerance: ABOUT },
    {
      quantity: 'middle: updates',
      expected: 4,
      nullValue: TOLD,
      tolerance: ABOUT,
      knownMiss: {
        value: 3,
        reason:
          'The values are how long updates stall. When a middle replica of a chain fails, its simulated neighbours talk directly and not through the configuration service, which saves one delay.',
      },
    },
    {
      quantity: 'primary: updates',
      expected: 5,
      nullValue: TOLD,
      tolerance: ABOUT,
      knownMiss: {
        value: 6.05,
        reason:
          'When a primary fails, its simulated backups agree on a successor, which confirms its lease first. That adds one delay.',
      },
    },
  ],
  trials: { full: 1, short: 1 },
  // Of two replicas the one that is left is both ends: nothing has to be passed on.
  simulate: () => [
    { value: outage('chain', 2, 0, 'write') + TOLD },
    { value: outage('chain', 2, 0, 'read') },
    { value: outage('chain', 2, 1, 'write') + TOLD },
    { value: outage('chain', 2, 1, 'read') + TOLD },
    { value: outage('chain', 3, 1, 'read') },
    { value: outage('primary-backup', 3, 2, 'write') },
    { value: outage('chain', 3, 1, 'write') },
    { value: outage('primary-backup', 3, 0, 'write') + TOLD },
  ],
};

export const chainReplication: readonly Check[] = [latencies, rates, outages];

import { describe, expect, it } from 'vitest';
import { meanBacklog } from '../../../bench/validation/checks/message-queues.ts';
import { primaryBackup } from '../../../src/algorithms/replication/primary-backup/primary-backup.ts';
import { withReplication } from '../../../src/algorithms/replication/registry.ts';
import { lookUpMetric } from '../../../src/engine/measure/metrics.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { groupsOf } from '../../../src/engine/service-runtime/service.ts';
import { findTiers } from '../../../src/playground/engine/find-tiers.ts';
import { whyNoFastForward } from '../../../src/scenario/memory/shortcuts.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import type { PoolRequest } from '../../../src/service-kinds/pool/pool-messages.ts';
import { queueKind } from '../../../src/service-kinds/queue/kind.ts';
import type { RunQueue } from '../../../src/service-kinds/queue/measure/queue-metrics.ts';
import { buildSimulation } from '../../../src/simulation/build-simulation.ts';
import { whyNoEstimate } from '../../../src/simulation/shortcuts/choose-method.ts';
import { runSample } from '../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import { compiled } from '../../scenario/describe-system.ts';
import { type QueueSystem, runQueue, textOf } from './run-queue.ts';

const OBJECTIVE = 'objective: 99% within 2s';

/** The cause of most misses, which must have nine tenths of them. */
function mainCause({ objective }: RunQueue): string {
  const [main, ...others] = objective?.misses ?? [];
  expect(others.reduce((sum, { count }) => sum + count, 0)).toBeLessThanOrEqual(main.count / 9);
  return `${main.service}, ${main.cause}, ${main.sourceKind}`;
}

describe('delivery', () => {
  it.each(['raft', 'multi-paxos', 'primary-backup', 'chain'])(
    'keeps a backlog across a failover with %s',
    (replication) => {
      const queue = runQueue({
        queue: `instances: 3, replication: ${replication}`,
        worker: 'instances: 1, concurrency: 4, waitTime: 500ms',
        duration: '30s',
        rest: 'faults: [{kill: nodes of worker, at: 0s, for: 4s}, {crash: leader of jobs, at: 8s, for: 5s}]\nverify: {logs: true}',
      });
      expect(queue.run.violations).toEqual([]);
      expect(queue.lost).toBe(0);
      expect(queue.enqueued).toBeGreaterThanOrEqual(queue.run.availability.counts.ok);
      expect(queue.finalBacklog).toBeLessThan(5);
      // The four messages in the consumer's slots, and at most one whose removal was not committed.
      expect([4, 5]).toContain(queue.duplicates);
    },
  );

  it('delivers again after the timeout when a consumer has crashed', () => {
    const queue = runQueue({
      queue: `ackTimeout: 3s, ${OBJECTIVE}`,
      rest: 'faults: [{crash: worker-1, at: 5s}]',
    });
    expect(queue.redeliveries).toBe(4);
    expect(queue.latency.max).toBeCloseTo(3.1, 1);
    expect(queue.duplicates).toBe(0);
    expect(mainCause(queue)).toBe('worker, replica down, crash');
  });

  it('processes a message twice if it takes longer than the timeout', () => {
    const queue = runQueue({ queue: 'ackTimeout: 1s', worker: 'instances: 1, concurrency: 20, waitTime: 1500ms' });
    expect(queue.duplicates).toBeCloseTo(queue.processed, -1);
    expect(queue.latency.max).toBeLessThan(1.6);
  });

  it('redelivers nothing in a release of the consumers', () => {
    const queue = runQueue({
      worker: 'instances: 3, waitTime: 1s, startUp: {readiness: 1s}, releases: [{at: 1s}]',
      duration: '1min',
    });
    expect(Object.values(queue.run.changes ?? {}).map(({ outcome }) => outcome)).toEqual(['done']);
    expect([queue.redeliveries, queue.duplicates]).toEqual([0, 0]);
  });

  it('refuses calls while it is full, and drops messages after the retention', () => {
    const queue = runQueue({
      queue: 'capacity: 20, retention: 10s',
      rest: 'faults: [{kill: nodes of worker, at: 0s, for: 22s}]',
    });
    expect(queue.maxBacklog).toBe(20);
    expect(queue.maxAge).toBeCloseTo(10.1, 0);
    expect(queue.expired).toBeGreaterThan(25);
    expect(queue.run.errors).toEqual({ 'queue-full': queue.rejected });
    expect(queue.run.lostRequests).toMatchObject([{ service: 'worker', sourceKind: 'kill', count: queue.rejected }]);
  });

  it.each(['', ', partitions: 1, batch: 2'])('lets no message expire while it is processed%s', (more) => {
    const worker = 'instances: 1, concurrency: 1, serviceTime: 500ms';
    const queue = runQueue({ queue: `retention: 5s${more}`, worker, duration: '60s' });
    // The worker is always busy, and completes 2 of the 5 messages of each second.
    expect(Math.abs(queue.processed - 120)).toBeLessThan(5);
  });

  it('lets a message expire that is redelivered all the time', () => {
    const queue = runQueue({ queue: 'retention: 5s, poison: {share: 2%}, retryDelay: 1ms', duration: '60s' });
    expect(queue.expired).toBeGreaterThan(0);
    expect(queue.maxAge).toBeLessThan(5.5);
  });

  it('shares the messages among pools, and passes them on to another queue', () => {
    const { run, processed } = runQueue({
      worker: 'instances: 1, serviceTime: 10ms, calls: [{target: mails}]',
      services:
        'mails: {kind: queue, instances: 1}\n  both: {kind: pool, instances: 1, serviceTime: 10ms, consumes: [jobs, mails]}',
      duration: '20s',
    });
    expect(processed).toBe(100);
    expect(run.queues?.mails.processed).toBe(50);
  });

  it('keeps nothing of the messages that have left', () => {
    const { kernel, services } = buildSimulation(compiled(textOf({ users: 'arrivals: {poisson: 30/s}' })), 1);
    const [{ ledger, leader }] = groupsOf(queueKind, services.values());
    const sizeOf = (value: unknown, seen: Set<unknown>): number => {
      if (typeof value !== 'object' || value === null || seen.has(value) || 'spec' in value) return 1;
      seen.add(value);
      const parts = value instanceof Map ? [...value.values()] : Object.values(value);
      return parts.reduce((sum: number, part) => sum + sizeOf(part, seen), 1);
    };
    const sizeAt = (seconds: number): number => {
      kernel.run(seconds * 1e6);
      const { timers, ...dispatcher } = (leader()?.dispatcher ?? {}) as Record<string, object>;
      return sizeOf([ledger, dispatcher], new Set([Reflect.get(dispatcher.group, 'environment'), timers]));
    };
    const early = sizeAt(10);
    expect(sizeAt(40)).toBeLessThan(early + 200);
  });
});

describe('partitions', () => {
  it('deliver the messages of a key in order, also across failures and a rebalance', () => {
    const last = new Map<number, number>();
    let reordered = 0;
    const count = (queue: string): number => {
      last.clear();
      reordered = 0;
      const { redeliveries } = runQueue(
        {
          queue: `retryDelay: 500ms, ${queue}`,
          worker: 'instances: 2, serviceTime: {exponential: 50ms}, calls: [{target: flaky}]',
          users: 'arrivals: {constant: 5/s}, keys: {uniform: 6}',
          services: 'flaky: {kind: external, errors: 20%}',
          rest: 'faults: [{kill: worker-1, at: 10s, for: 10s}]',
        },
        {
          watch: (trace) =>
            trace.subscribe('message', ({ type, message }) => {
              if (type !== 'send' || message.kind !== 'pool/request') return;
              const { key, call } = message as PoolRequest;
              if (call < (last.get(key) ?? 0)) reordered++;
              last.set(key, call);
            }),
        },
      );
      expect(redeliveries).toBeGreaterThan(20);
      return reordered;
    };
    expect(count('partitions: 4')).toBe(0);
    expect(count('')).toBeGreaterThan(0);
  });

  it('pause while the consumers change', () => {
    const queue = runQueue({
      queue: `partitions: 8, rebalance: 4s, ${OBJECTIVE}`,
      worker: 'instances: 2, serviceTime: 10ms',
      rest: 'faults: [{kill: worker-1, at: 10s}]',
    });
    expect(queue.rebalances).toBe(1);
    expect(queue.latency.max).toBeCloseTo(4, 0);
    expect(mainCause(queue)).toBe('jobs, rebalance, kill');
  });

  it('are blocked by a poison message until it is a dead letter', () => {
    const poison = `poison: {at: [5s]}, retryDelay: 5s, maxDeliveries: 4, ${OBJECTIVE}`;
    const [ordered, unordered] = [`partitions: 1, ${poison}`, poison].map((queue) => runQueue({ queue }));
    expect([ordered.deadLetters, unordered.deadLetters]).toEqual([1, 1]);
    expect(ordered.maxBacklog).toBeCloseTo(5 * 15.4, -1);
    expect(mainCause(ordered)).toBe('jobs, poison message, none');
    expect(unordered.objective?.misses).toMatchObject([{ cause: 'poison message', count: 1 }]);
  });
});

describe('the misses of an objective', () => {
  const busy = 'instances: 1, concurrency: 1, waitTime: 150ms';
  it.each<[string, QueueSystem]>([
    [
      'provider, dependency, outage',
      {
        queue: 'retryDelay: 1s',
        worker: `${busy}, calls: [{target: provider}]`,
        services: 'provider: {kind: external, latency: 10ms, outages: [{at: 2s, for: 6s}]}',
      },
    ],
    ['worker, too few replicas, kill', { worker: busy, rest: 'faults: [{kill: worker-1, at: 2s, for: 6s}]' }],
    ['worker, all slots busy, none', { worker: 'instances: 1, concurrency: 1, waitTime: 300ms' }],
    ['worker, slow response, none', { worker: 'instances: 1, concurrency: 50, waitTime: 3s' }],
    ['jobs, busy partition, none', { queue: 'partitions: 1', worker: 'instances: 1, waitTime: 300ms' }],
    [
      'jobs, loss of quorum, crash',
      { rest: 'faults: [{kill: nodes of worker, at: 4s, for: 1s}, {crash: nodes of jobs, at: 5s, for: 15s}]' },
    ],
  ])('are charged to %s', (cause, system) => {
    const queue = runQueue({ ...system, queue: [OBJECTIVE, ...(system.queue ? [system.queue] : [])].join() });
    expect(mainCause(queue)).toBe(cause);
  });

  it('include the messages that are too old at the end, and the time to drain is a lower bound then', () => {
    const { run, objective } = runQueue({ queue: OBJECTIVE, rest: 'faults: [{kill: nodes of worker, at: 20.1s}]' });
    expect(objective?.messages).toBeCloseTo(5 * 38, -0.5);
    const summary = summarize([run]);
    expect(lookUpMetric(summary, 'queues.jobs.attained')).toBeCloseTo(20 / 38, 1);
    expect(summary.censored).toContain('queues.jobs.drainTime');
  });
});

describe('an autoscaler', () => {
  it.each(['{queue-length: {cooldown: 20s, downWindow: 10s}}', 'horizontal'])(
    '%s starts consumers from zero',
    (autoscaler) => {
      const wanted: number[] = [];
      const scaling =
        '{min: 0, max: 4, every: 5s, metrics: {every: 5s, window: 5s, delay: 0s}, pools: [{name: a, nodes: nodes of worker, provisioning: 2s}]}';
      const queue = runQueue(
        {
          worker: `concurrency: 1, serviceTime: 200ms, startUp: {readiness: 1s}, autoscaler: ${autoscaler}, scaling: ${scaling}`,
          users: 'arrivals: {on-off: {rate: 8/s, on: 30s, off: 1h}}',
          duration: '100s',
        },
        {
          watch: (trace) =>
            trace.subscribe('scaling', ({ from, to }) => wanted.push(...(wanted.length ? [to] : [from, to]))),
        },
      );
      expect(wanted.slice(0, 2)).toEqual([0, 1]);
      expect([queue.finalBacklog, queue.duplicates]).toEqual([0, 0]);
      expect(queue.processed).toBeGreaterThan(100);
      if (autoscaler !== 'horizontal') expect([Math.max(...wanted), wanted.at(-1)]).toEqual([4, 0]);
    },
  );
});

describe('the fast-forward', () => {
  const system: QueueSystem = {
    queue: 'objective: 99% within 10s',
    worker: 'instances: 1, concurrency: 2, waitTime: {exponential: 200ms}',
    users: 'arrivals: {poisson: 5/s}',
    duration: '2h',
    rest: 'fastForward: always\nfaults: [{kill: nodes of worker, at: 1h, for: 100s}]',
  };

  it('simulates a backlog and its drain', () => {
    const queue = runQueue(system, { sample: { requests: 1000 } });
    expect(queue.extrapolated).toBeGreaterThan(0.7 * queue.enqueued);
    expect(queue.enqueued / queue.run.availability.counts.ok).toBeCloseTo(1, 1.5);
    expect(queue.maxBacklog / 500).toBeCloseTo(1, 0.5);
    expect((queue.drainTime ?? 0) / 100).toBeCloseTo(1, 0.2);
    expect(mainCause(queue)).toBe('worker, too few replicas, kill');
    expect(queue.meanBacklog / (queue.latency.sum / 7200)).toBeCloseTo(1, 1);
  });

  it('extrapolates the latency of M/M/2, which is 4/3 service times at half of its capacity', () => {
    const { latency, extrapolated } = runQueue(
      { ...system, duration: '1d', rest: 'fastForward: always' },
      { sample: { requests: 3000 } },
    );
    expect(extrapolated).toBeGreaterThan(400_000);
    expect(latency.sum / latency.count / (0.2 * (4 / 3))).toBeCloseTo(1, 0.7);
  });

  it('does not count an expired message as processed', () => {
    const queue = runQueue(
      {
        queue: 'retention: 1s',
        worker: 'instances: 1, concurrency: 2, waitTime: {exponential: 1s}',
        users: 'arrivals: {poisson: 1.2/s}',
        duration: '10h',
        rest: 'fastForward: always',
      },
      { sample: { requests: 1000 } },
    );
    expect(queue.extrapolated).toBeGreaterThan(0.7 * queue.enqueued);
    expect(queue.expired).toBeGreaterThan(0.05 * queue.enqueued);
    expect(queue.enqueued / queue.run.availability.counts.ok).toBeCloseTo(1, 1.5);
  });

  it('is refused with poison messages', () => {
    expect(whyNoFastForward(compiled(textOf(system)))).toBeUndefined();
    expect(whyNoFastForward(compiled(textOf({ queue: 'poison: {share: 1%}' })))).toMatch(/poison/);
  });
});

describe('the estimate by incidents', () => {
  const faults = 'faults: [{crash: each node of worker, mtbf: {exponential: 30d}, repair: 10min}]';
  const year = (queue: string) => compiled(textOf({ queue, duration: '365d', rest: faults }));

  it('is refused for poison messages', () => {
    expect(whyNoEstimate(year(OBJECTIVE))).toBeUndefined();
    expect(whyNoEstimate(year('poison: {share: 1%}'))).toMatch(/jobs has poison messages/);
  });

  it('takes a growing backlog for no steady state, although every call is answered', () => {
    const hasReturned = (waitTime: string): boolean => {
      const scenario = compiled(textOf({ worker: `instances: 1, concurrency: 1, waitTime: ${waitTime}` }));
      return runSample({
        scenario,
        start: 10e6,
        end: scenario.duration,
        horizon: scenario.duration,
        requests: 1000,
        loadShare: 1,
        scales: { users: 1 },
      }).hasReturned;
    };
    expect([hasReturned('100ms'), hasReturned('500ms')]).toEqual([true, false]);
  });
});

describe('messages-kept', () => {
  const losing: QueueSystem = {
    queue: 'instances: 2, replication: primary-backup, options: {acknowledge: asynchronous}',
    worker: 'instances: 1, concurrency: 1, waitTime: 1s',
    duration: '20s',
    rest: 'faults: [{partition: [jobs-1, jobs-2], at: 5s, for: 1s}, {crash: jobs-1, at: 5.9s}]',
  };

  it('does not apply to an asynchronous scheme, whose losses are counted', () => {
    const { lost, run } = runQueue(losing);
    expect(lost).toBeGreaterThan(2);
    expect(run.violations).toEqual([]);
  });

  it('is violated if that scheme claims to be durable', () => {
    const guarantees: typeof primaryBackup.guarantees = (options) => ({
      ...primaryBackup.guarantees(options),
      durable: true,
    });
    const { run } = withReplication({ ...primaryBackup, guarantees }, () => runQueue(losing));
    expect(run.violations.map(({ property }) => property)).toContain('messages-kept');
  });

  it('is violated when all disks are lost', () => {
    const { lost, run } = runQueue({
      worker: 'instances: 1, concurrency: 1, waitTime: 1s',
      rest: 'faults: [{wipe: jobs-1, at: 2s, for: 1s}]',
      duration: '10s',
    });
    expect(lost).toBeGreaterThan(20);
    expect(run.violations.map(({ property }) => property)).toContain('messages-kept');
  });
});

describe('the format', () => {
  const problemsOf = (text: string): string => {
    const parsed = parseScenario({ name: 'test.yaml', text: `name: test\n${text}`, sha256: '' });
    return (
      parsed.ok
        ? parsed.warnings.map(({ message }) => `warning: ${message}`)
        : parsed.problems.map(({ message }) => message)
    ).join('\n');
  };
  const slow = 'instances: 1, concurrency: 1, waitTime: 100ms';

  it.each<[string, RegExp]>([
    [textOf({}).replace('consumes: jobs', 'consumes: worker'), /^worker is a pool, and only a queue can be consumed$/],
    [textOf({}).replace('consumes: jobs', 'consumes: job'), /^.*no service "job"/],
    [textOf({ queue: 'instances: 3, replication: quorum' }), /^a queue needs one replica/],
    [textOf({ queue: 'objective: 99%' }), /^the objective of a queue needs a time limit$/],
    [textOf({}).replace('consumes: jobs,', ''), /warning: no pool consumes jobs/],
    [
      textOf({ worker: slow, users: 'arrivals: {poisson: 12/s}' }),
      /^warning: .* 12 messages\/s arrive on average, and their slots allow 10\/s$/,
    ],
    [
      textOf({ queue: 'partitions: 1', users: 'arrivals: {poisson: 12/s}' }),
      /^warning: .* its partitions allow 10\/s$/,
    ],
    [textOf({ queue: 'ackTimeout: 50ms' }), /^warning: worker needs 100 ms for a message/],
    [textOf({ worker: slow, users: 'arrivals: {on-off: {rate: 20/s, on: 1min, off: 2min}}' }), /^$/],
    [
      textOf({ worker: 'instances: 2, serviceTime: 10ms, calls: [{target: jobs}]' }),
      /^warning: each message of jobs causes/,
    ],
    [textOf({ worker: 'instances: 2, serviceTime: 10ms, calls: [{target: jobs, share: 50%}]' }), /^$/],
    [
      textOf({ services: 'api: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: worker, async: true}]}' }),
      /^only a call to a queue/,
    ],
    [
      textOf({
        worker: 'instances: 2, serviceTime: 10ms, calls: [{target: jobs, share: 1%, async: true, write: true}]',
      }),
      /^$/,
    ],
    [textOf({ worker: 'instances: 2, serviceTime: 10ms, calls: [{target: jobs, share: 1%, hedge: {}}]' }), /hedge/],
  ])('judges file %#', (text, expected) => expect(problemsOf(text)).toMatch(expected));

  it('puts the consumers behind their queue in the playground', () => {
    const tiers = findTiers(compiled(textOf({})));
    expect(tiers.map(({ title, calls }) => `${title}: ${calls}`)).toEqual([
      'clients: jobs',
      'jobs: worker',
      'worker: ',
    ]);
  });
});

it('the reference for failing consumers agrees with the closed form for one server', () => {
  const [arrival, service, failure, repair] = [1, 4, 0.5, 1];
  const both = failure + repair;
  const expected = (arrival * (both * both + service * failure)) / (both * (repair * service - arrival * both));
  expect(meanBacklog({ servers: 1, arrival, service, failure, repair })).toBeCloseTo(expected, 4);
});

/** Every built-in kind of service under loads whose use, queue and arrivals follow from arithmetic. */
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { randomStream } from '../../src/core/random/random-stream.ts';
import { lookUpMetric } from '../../src/engine/measure/metrics.ts';
import type { LoadResource } from '../../src/engine/measure/result.ts';
import { serviceKinds } from '../../src/engine/service-runtime/registry.ts';
import { loadPlugins } from '../../src/host/plugins/load-plugins.ts';
import { findingsOf, type LoadFinding } from '../../src/report/findings/findings.ts';
import '../../src/service-kinds/registry.ts';
import type { RunOptions } from '../../src/simulation/run-scenario.ts';
import { runText } from '../engine/measure/overview/run-text.ts';
import { breadth } from '../full.ts';

const BUILT_IN = [...serviceKinds.keys()];
const SEEDS = Array.from({ length: breadth({ ci: 1, full: 2 }) }, (_, i) => i + 1);

/** What the findings say about the service `s`. */
function measure(text: string, seed = 1, options: RunOptions = {}) {
  const { result, run } = runText(text, seed, options);
  const { load } = findingsOf(result);
  const finding = load.find(({ service }) => service === 's') as LoadFinding;
  const metric = (name: string): number => lookUpMetric(result.summary, name) as number;
  return {
    run,
    metric,
    finding,
    shown: result.summary.peakLoad!.s,
  };
}

/** The use that the findings state for the servers that do the work. */
const statedUse = ({ uneven, leaderUse, meanUse }: LoadFinding): number => uneven?.use ?? leaderUse ?? meanUse;

function expectWithin(share: number, measured: number | undefined, known: number): void {
  expect(Math.abs((measured as number) / known - 1), `${measured} against ${known}`).toBeLessThan(share);
}

/** A service `s` in which each request takes `WORK` seconds of the resource at one server. */
interface Station {
  readonly services: string;
  /** The servers that share the requests equally. Any others get none. */
  readonly working: number;
  readonly resource: LoadResource;
  readonly verdict: LoadFinding['verdict'];
  /** Replaces `services` for a load above its capacity. */
  readonly overloaded?: string;
  /** Further settings of its clients. */
  readonly client?: string;
  /** Its use is not extrapolated, so a run that saves time states none. */
  readonly needsFullRun?: true;
}

const WORK = 0.04;
const CORE = 'node: {cores: 1}';
const REPLICAS = `instances: 3, ${CORE}, cpu: {request: 40ms, message: 1us}`;
const READS = 'mix: {read: 100%}, keys: {uniform: 1000}';
const POOL = `instances: 3, ${CORE}, serviceTime: 40ms, balancer: round-robin`;

const CONSUMER = 'kind: pool, instances: 1, consumes: s';

const STATIONS: Record<string, Record<string, Station>> = {
  pool: {
    'a pool': { services: `s: {kind: pool, ${POOL}}`, working: 3, resource: 'CPU', verdict: 'even' },
    'a pool whose requests wait for a core': {
      services: `s: {kind: pool, ${POOL}, concurrency: 1000}`,
      working: 3,
      resource: 'CPU',
      verdict: 'even',
    },
    'a pool that is limited by its slots': {
      services: 's: {kind: pool, instances: 3, concurrency: 1, serviceTime: 0s, waitTime: 40ms, balancer: round-robin}',
      working: 3,
      resource: 'slots',
      verdict: 'even',
    },
    'a cache': {
      services: `s: {kind: cache, instances: 1, ${CORE}, serviceTime: 40ms, origin: db, capacity: 10}, db: {kind: pool, instances: 1, serviceTime: 1us}`,
      working: 1,
      resource: 'CPU',
      verdict: 'single',
      client: 'mix: {read: 100%}, keys: {uniform: 3}',
    },
  },
  'replicated-store': {
    'a store with a leader': {
      services: `s: {kind: replicated-store, consensus: raft, ${REPLICAS}}`,
      working: 1,
      resource: 'CPU',
      verdict: 'leader',
      client: READS,
    },
  },
  'sharded-store': {
    'a sharded store with one range': {
      services: `s: {kind: sharded-store, ranges: 1, ${REPLICAS}}`,
      working: 1,
      resource: 'CPU',
      verdict: 'uneven',
      client: READS,
    },
  },
  queue: {
    // The acknowledgement of a message is a request too. A consumer that never finishes sends none.
    'a queue': {
      services: `s: {kind: queue, ${REPLICAS.replace('40ms', '20ms')}}, w: {${CONSUMER}, serviceTime: 1ms}`,
      overloaded: `s: {kind: queue, ${REPLICAS}, ackTimeout: 2h}, w: {${CONSUMER}, waitTime: 1h}`,
      working: 1,
      resource: 'CPU',
      verdict: 'leader',
    },
  },
  'file-system': {
    // An access takes 0.2 ms, and the 100 bytes of a value take 39.8 ms.
    'a file system': {
      services: 's: {kind: file-system, instances: 1, replicas: 1, blocks: 10, server: {diskBandwidth: 2.5125kB/s}}',
      working: 1,
      resource: 'disk',
      verdict: 'single',
      client: `${READS}, valueSize: 100B`,
      needsFullRun: true,
    },
  },
};

interface Load {
  /** What arrives at each working server, as a share of what it can serve. */
  readonly use: number;
  readonly seconds?: number;
  readonly isBehindPool?: boolean;
  readonly rest?: string;
}

function textOf({ services, working, client = '' }: Station, load: Load): string {
  const { use, seconds = 30, isBehindPool = false, rest = '' } = load;
  const front = `front: {kind: pool, instances: 1, concurrency: 1000, serviceTime: 10us, calls: [{target: s}]}`;
  const target = isBehindPool ? `target: front, ${client.replace(/mix: {.*?},/, '')}` : `target: s, ${client}`;
  return `duration: ${seconds}s
warmup: 5s
services: {${isBehindPool ? `${front}, ` : ''}${services}}
clients: {users: {arrivals: {constant: ${(use * working) / WORK}/s}, timeout: 1min, retry: none, ${target}}}
${rest}`;
}

describe.each(Object.values(STATIONS).flatMap(Object.entries<Station>))('%s', (title, station) => {
  describe.each(SEEDS)('with seed %i', (seed) => {
    const use = (30 + Math.floor(15 * randomStream(seed, title)())) / 100;
    const { resource, verdict } = station;

    it.each([false, true])('has the use of its load and no queue (behind a pool: %s)', (isBehindPool) => {
      const { finding, shown } = measure(textOf(station, { use, isBehindPool }), seed);
      expect(shown).toMatchObject({ resource, isThroughout: true });
      expectWithin(0.03, shown.use[0], use);
      expect(finding).toMatchObject({ resource, verdict });
      expectWithin(0.03, statedUse(finding), use);
      expect(finding.peakWaiting).toBeLessThan(1);
      expect(finding.overloaded).toBeUndefined();
    });

    const slow = { CPU: 'slow-cpu', disk: 'slow-disk' }[resource as string];
    if (slow)
      it('has twice that use at half the speed', () => {
        const { finding } = measure(
          textOf(station, { use, rest: `faults: [{${slow}: nodes of s, factor: 2, at: 0s}]` }),
          seed,
        );
        expectWithin(0.03, statedUse(finding), 2 * use);
      });

    it('has the same use in a run that saves time', () => {
      const { finding, shown, run } = measure(
        textOf(station, { use, seconds: 2000, rest: 'fastForward: always' }),
        seed,
      );
      expect(run.fastForward?.extrapolatedSeconds).toBeGreaterThan(1000);
      if (station.needsFullRun) return expect([finding, shown]).toEqual([undefined, undefined]);
      expect(shown).toMatchObject({ resource, isThroughout: true });
      expectWithin(0.05, shown.use[0], use);
      expect(finding).toMatchObject({ resource, verdict });
      expectWithin(0.05, statedUse(finding), use);
    });

    it('has as many requests waiting as have arrived and not been served', () => {
      const { finding, shown } = measure(
        textOf({ ...station, services: station.overloaded ?? station.services }, { use: 1 + use }),
        seed,
      );
      expectWithin(0.1, finding.peakWaiting, (35 * use) / WORK);
      expectWithin(0.01, statedUse(finding), 1);
      expect(shown.resource).toBe(resource);
      expectWithin(0.01, shown.use[0], 1);
    });
  });
});

const users = (settings: string): string => `clients: {users: {target: s, retry: none, ${settings}}}`;
const RAFT = 'kind: replicated-store, consensus: raft';

/** Kinds whose work is no single request: a scenario, and the use of the CPU that follows from it. */
const OTHER_WORK: Record<string, readonly [string, number]> = {
  batch: [
    `services: {s: {kind: batch, instances: 3, node: {cores: 2}, scheduler: random}}
jobs: {all: {target: s, arrivals: {constant: 10/s}, runtime: 200ms}}`,
    (10 * 0.2) / 6,
  ],
  // A request is one TCP segment.
  program: [
    `services: {s: {kind: program, program: file-store, instances: 1, ${CORE}, messageCost: 20ms}}
${users('arrivals: {constant: 15/s}, mix: {read: 100%}, keys: {uniform: 3}')}`,
    15 * 0.02,
  ],
};

/** Kinds that have no servers, or whose servers take no requests. */
const WITHOUT_LOAD: Record<string, string> = {
  external: `services: {s: {kind: external}, app: {kind: pool, instances: 1, serviceTime: 1ms, calls: [{target: s}]}}
clients: {users: {target: app, arrivals: {constant: 5/s}}}`,
  membership: 'services: {s: {kind: membership, instances: 3, detector: fixed-timeout}}',
  'worker-group': `services:
  s: {kind: worker-group, instances: 2, store: db, election: client-go}
  db: {${RAFT}, instances: 3, stateMachine: lock-service}`,
};

describe('the other kinds', () => {
  beforeAll(() => loadPlugins([join(import.meta.dirname, '../programs/fixtures/adapters.mjs')]));

  it('leave no built-in kind without a case', () => {
    expect(Object.keys({ ...STATIONS, ...OTHER_WORK, ...WITHOUT_LOAD }).sort()).toEqual(BUILT_IN.toSorted());
  });

  it.each(Object.entries(OTHER_WORK))('have the use of their work: %s', (_, [text, use]) => {
    const { finding } = measure(`duration: 30s\nwarmup: 5s\n${text}`);
    expect(finding.resource).toBe('CPU');
    expect(finding.verdict).not.toBe('uneven');
    expectWithin(0.03, finding.meanUse, use);
  });

  it.each(Object.entries(WITHOUT_LOAD))('state no load: %s', (_, text) => {
    expect(measure(`duration: 10s\n${text}`).finding).toBeUndefined();
  });
});

describe('the use of disks', () => {
  const DISK = 'node: {disk: {bandwidth: 100MB/s}}';

  it('includes repairs: each byte is read once and written once by the five remaining servers', () => {
    const text = `duration: 15min
fastForward: never
services: {s: {kind: file-system, instances: 6, blocks: 1000, placement: random, server: {diskBandwidth: 200MB/s}}}
${users(`arrivals: {constant: 3/s}, ${READS}, valueSize: 1MB`)}
faults: [{wipe: s-6, at: 0s}]`;
    const { finding, metric } = measure(text, 1, { skip: false });
    const bytes = 2 * metric('files.s.repairTraffic') + 3 * 900 * 1e6;
    expect(bytes).toBeGreaterThan(100e9);
    expectWithin(0.03, finding.meanUse, bytes / (5 * 200e6 * 900));
  });

  it('is that of the repairs in a run that skips time, if requests hardly use the disks', () => {
    const text = `duration: 30min
fastForward: never
services: {s: {kind: file-system, instances: 6, blocks: 1000, placement: random, server: {diskBandwidth: 200MB/s}}}
${users(`arrivals: {constant: 1/s}, ${READS}, valueSize: 1kB`)}
faults: [{wipe: s-6, at: 0s}]`;
    const { finding, metric, run } = measure(text);
    expect(run.skippedSeconds).toBeGreaterThan(300);
    expectWithin(0.03, finding.meanUse, (2 * metric('files.s.repairTraffic')) / (5 * 200e6 * 1800));
  });

  it('includes rebalancing', () => {
    const { finding, metric } = measure(`duration: 100s
services: {s: {kind: sharded-store, instances: 4, ranges: 4, data: 4GB, ${DISK}, operations: [{at: 0s, join: s-4}]}}`);
    expect(finding.resource).toBe('disk');
    expectWithin(0.03, finding.meanUse, (2 * metric('ranges.s.bytesMoved')) / (4 * 100e6 * 100));
  });

  it.each(['never', 'always'])('includes a backup, on the server that it reads (fastForward: %s)', (fastForward) => {
    const { finding } = measure(`duration: 2h
fastForward: ${fastForward}
services: {s: {${RAFT}, instances: 3, ${DISK}}}
backups: {s: {size: 72GB, full: 1h, bandwidth: 40MB/s}}
clients: {probes: {kind: probe, target: s, every: 10s}}`);
    expect(finding).toMatchObject({ resource: 'disk', verdict: 'uneven' });
    expectWithin(0.05, 3 * finding.meanUse, 72e9 / (100e6 * 3600));
  });

  it.each([
    ['simulated', 'duration: 30s'],
    ['extrapolated', 'duration: 1h\nfastForward: always'],
    ['skipped', 'duration: 1h\nfastForward: never'],
  ])('includes the writes of every replica in %s time', (_, time) => {
    const { finding } = measure(`${time}
services: {s: {${RAFT}, instances: 3, node: {disk: {bandwidth: 1MB/s}}}}
${users('arrivals: {constant: 3/s}, mix: {write: 100%}, keys: {uniform: 1}, valueSize: 100kB')}`);
    expect(finding).toMatchObject({ resource: 'disk', verdict: 'even' });
    expectWithin(0.05, finding.meanUse, 0.3);
  });
});

describe('the requests that a server gets', () => {
  it('are the same under round robin, although a slow server serves fewer', () => {
    const { finding, shown } = measure(`duration: 60s
services: {s: {kind: pool, ${POOL}}}
${users('arrivals: {constant: 45/s}')}
faults: [{slow-cpu: s-2, factor: 4, at: 10s, for: 20s}]`);
    expectWithin(0.02, finding.uneven?.requestRatio, 1);
    expectWithin(0.02, shown.requestShare, 1 / 3);
  });

  it.each([5000, 50])('include those that wait or are refused (queueLimit: %i)', (queueLimit) => {
    const { finding } = measure(`duration: 60s
services: {s: {kind: replicated-store, replication: quorum, ${REPLICAS}, queueLimit: ${queueLimit}}}
clients:
  users: {target: s, retry: none, timeout: 5min, attemptTimeout: 5min, arrivals: {constant: 15/s}, mix: {read: 100%}, keys: {uniform: 100000}}
faults: [{slow-cpu: s-2, factor: 10, at: 0s}]`);
    expect(finding.uneven?.server).toBe('s-2');
    expectWithin(0.15, finding.uneven?.requestRatio, 1);
  });

  it('are counted in skipped time', () => {
    const { finding, run } = measure(`duration: 1d
fastForward: never
services: {s: {${RAFT}, instances: 3}}
${users(`arrivals: {constant: 2/s}, ${READS}`)}`);
    expect(run.skippedSeconds).toBeGreaterThan(80_000);
    expect(finding).toMatchObject({ resource: 'requests', verdict: 'leader' });
    expectWithin(0.03, finding.leaderUse, 2);
  });
});

describe('the requests that wait', () => {
  it('do not include the messages of a protocol', () => {
    const { finding } = measure(`duration: 30s
warmup: 30s
services: {s: {kind: sharded-store, ranges: 3, instances: 3, ${CORE}, cpu: {request: 50ms}}}
${users('arrivals: {constant: 25/s}, keys: {uniform: 1}, timeout: 1s')}`);
    expectWithin(0.05, finding.uneven?.peakWaiting, (25 - 20) * 60);
  });

  it('do not include those of another service on the machine', () => {
    const { finding } = measure(`duration: 30s
warmup: 0s
topology: {nodes: 1, ${CORE}}
services:
  s: {kind: pool, nodes: n1, concurrency: 1000, serviceTime: 40ms}
  other: {kind: pool, nodes: n1, concurrency: 1000, serviceTime: 40ms}
clients:
  users: {target: s, arrivals: {constant: 10/s}, timeout: 1min}
  others: {target: other, arrivals: {constant: 30/s}, timeout: 1min}`);
    expectWithin(0.1, finding.peakWaiting, ((40 - 25) * 30) / 4);
  });

  it('are not needed for an overload, which messages alone can cause', () => {
    const { finding, shown } = measure(`duration: 30s
services: {s: {${RAFT}, instances: 3, cpu: {message: 20ms}, options: {maxEntriesPerMessage: 1}}}
${users('arrivals: {constant: 100/s}, mix: {write: 100%}')}`);
    expect(finding.overloaded?.totalSeconds).toBeCloseTo(30);
    expect(shown).toMatchObject({ resource: 'thread', leader: 0 });
    expectWithin(0.01, shown.use[0], 1);
  });
});

describe('a pool of two', () => {
  const withCrash = (time: string) =>
    measure(`duration: 100s
services: {s: {kind: pool, instances: 2, ${CORE}, serviceTime: 40ms, balancer: round-robin, healthChecks: {every: 1s}}}
${users('arrivals: {constant: 10/s}')}
faults: [{crash: s-2, ${time}}]`);

  it('is fullest while one server is down', () => {
    const { finding, shown } = withCrash('at: 20s, for: 30s');
    expect(finding.verdict).toBe('even');
    expect(shown).toMatchObject({ servers: 1, names: ['s-1'] });
    expect(shown.startSeconds).toBeGreaterThanOrEqual(20);
    expect(shown.endSeconds).toBeLessThan(56);
    expectWithin(0.08, shown.use[0], 0.4);
  });

  it('has one bar if the other server was down throughout', () => {
    const { shown } = withCrash('at: 0s');
    expect(shown.names).toEqual(['s-1']);
    expectWithin(0.03, shown.use[0], 0.4);
  });
});

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { breadth } from '../full.ts';
import { candidatesOf } from '../simulation/compare/remedies/search.ts';
import { env, fileOf, type GeneratedSystem, object, service, systems, workload } from './generated-systems.ts';
import { draftOf, graphOf, scenarioOf } from './inputs.ts';

const front = (more: object = {}): object => ({ image: 'front', ports: ['80:80'], ...more });

describe('instances that are separate objects', () => {
  it.each<[string, object, string[]]>([
    [
      'members that name each other',
      {
        web: front({ depends_on: ['left'] }),
        left: {
          image: 'zookeeper',
          environment: { ZOO_SERVERS: 'server.1=left:2888 server.2=middle:2888 server.3=right:2888' },
        },
        middle: { image: 'zookeeper' },
        right: { image: 'zookeeper' },
      },
      ['web → zookeeper', 'zookeeper ×3'],
    ],
    [
      'a replica set that a task forms',
      {
        web: front({ depends_on: ['m1', 'm2', 'm3'] }),
        ...Object.fromEntries(['m1', 'm2', 'm3'].map((name) => [name, { image: 'mongo' }])),
        once: { image: 'mongo', command: 'mongosh --eval "rs.initiate([m1:27017, m2:27017, m3:27017])"' },
      },
      ['m ×3', 'web → m'],
    ],
    [
      'two clusters of the same software',
      {
        web: front({ depends_on: ['m1', 'm2'] }),
        m1: { image: 'mongo', command: 'mongod --replSet red' },
        m2: { image: 'mongo', command: 'mongod --replSet black' },
      },
      ['m1', 'm2', 'web → m1 m2'],
    ],
    [
      'stores for different purposes',
      {
        web: front({ command: 'run --sessions hot:6379 --counters cold:6379' }),
        hot: { image: 'redis' },
        cold: { image: 'redis' },
      },
      ['cold', 'hot', 'web → cold hot'],
    ],
    [
      'stores that share the variables of an application',
      Object.fromEntries(
        Object.entries({ web: front(), hot: { image: 'redis' }, cold: { image: 'redis' } }).map(([name, keys]) => [
          name,
          { ...keys, environment: ['HOT_HOST=hot', 'WAIT_HOSTS=hot:6379,cold:6379'] },
        ]),
      ),
      ['cold', 'hot', 'web → cold hot'],
    ],
    [
      'numbered copies of one program',
      {
        web: front({ depends_on: ['app1', 'app2'] }),
        app1: { build: '.', environment: ['ID=1'] },
        app2: { build: '.', environment: ['ID=2'] },
      },
      ['app ×2', 'web → app'],
    ],
    [
      'numbered programs that differ',
      {
        web: front({ depends_on: ['app1', 'app2', 'app3'] }),
        app1: { build: '.', environment: ['JOB=search'] },
        app2: { build: '.', environment: ['JOB=billing'] },
        app3: { build: './other', environment: ['JOB=search'] },
      },
      ['app1', 'app2', 'app3', 'web → app1 app2 app3'],
    ],
    [
      'a shared network alias',
      {
        web: front({ environment: ['API_HOST=api'] }),
        old: { image: 'x', networks: { n: { aliases: ['api'] } } },
        next: { image: 'y', networks: { n: { aliases: ['api'] } } },
      },
      ['old ×2', 'web → old'],
    ],
  ])('in Compose: %s', (_, services, graph) => {
    expect(graphOf({ services })).toEqual(graph);
  });

  it('fail over only if something promotes a replica', () => {
    const services = {
      web: front({ environment: ['REDIS_HOST=main'] }),
      main: { image: 'redis' },
      copy: { image: 'redis', command: 'redis-server --replicaof main 6379' },
    };
    const plain = draftOf(JSON.stringify({ services }));
    expect(plain.text).toContain('failover: manual');
    expect([...candidatesOf(plain.text, ['leader crash']).values()]).toContainEqual([
      'services.redis.options.failover=automatic',
    ]);
    const script =
      'echo "sentinel monitor m main 6379 2\nsentinel down-after-milliseconds m 4000" > s; redis-sentinel s';
    const watched = JSON.stringify({
      services: { ...services, watcher: { image: 'redis', command: script, scale: 3 } },
    });
    expect(parse(draftOf(watched).text).services.redis).toMatchObject({
      instances: 2,
      product: 'redis-sentinel',
      settings: { 'down-after-milliseconds': 4000, quorum: 2 },
      sentinels: 3,
    });
  });

  it('are one service behind a Service, unless its selector is too wide', () => {
    const ports = { ports: [{ containerPort: 80 }] };
    const objects = [
      workload('web', env({ API_URL: 'http://api' })),
      workload('api-old', ports, { replicas: 4 }, { app: 'api' }),
      workload('api-new', { image: 'example/rewrite', ...ports }, {}, { app: 'api' }),
      workload('reports', { image: 'example/reports' }, {}, { app: 'api' }),
      ...[service('web', { type: 'NodePort' }), service('api', { ports: [{ port: 80 }] })],
    ];
    expect(graphOf(objects)).toEqual(['api ×5', 'reports', 'web → api']);
  });

  it('are one service if a route divides requests among them', () => {
    const route = object('HTTPRoute', 'shop', {
      rules: [
        {
          backendRefs: [
            { name: 'red', weight: 9 },
            { name: 'black', weight: 1 },
          ],
        },
      ],
    });
    expect(graphOf([workload('red'), workload('black'), service('red'), service('black'), route])).toEqual(['red ×2']);
  });
});

/** The shares of time that are lost while each node of a tier is down in turn. Their sum is proportional to the tier's unavailability. */
function lossOf(system: GeneratedSystem, tier: string): number {
  const draft = parse(draftOf(fileOf(system)).text);
  const owned = Object.entries<{ instances: number }>(draft.services).filter(([name]) => name.startsWith(tier));
  const nodes = owned.flatMap(([name, { instances }]) =>
    Array.from({ length: instances }, (_, i) => `${name}-${i + 1}`),
  );
  const { name, topology, controlPlane, services } = draft;
  const clients = { probes: { kind: 'probe', target: 'front', every: '2s', timeout: '2s' } };
  return nodes.reduce((sum, node) => {
    const text = JSON.stringify({
      name,
      topology,
      controlPlane,
      services,
      clients,
      duration: '3min',
      faults: [{ isolate: node, at: '0s', for: '3min' }],
    });
    const parsed = parseScenario({ name: 'draft.json', text, sha256: '' });
    if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
    return sum + 1 - (runScenario(parsed.scenario, 1).availability.time ?? 0);
  }, 0);
}

describe('any generated system', () => {
  it('gives a valid draft with valid changes, and with one service for each tier', () => {
    fc.assert(
      fc.property(systems, (system) => {
        const { services } = scenarioOf(fileOf(system));
        const watchesOutsideQueue =
          system.platform === 'kubernetes' &&
          system.hasWorker &&
          system.trigger === 'kafka' &&
          system.store !== 'kafka';
        expect(services.map(({ name }) => name.replace(/\d$/, '')).sort()).toEqual([
          'api',
          'front',
          ...(watchesOutsideQueue ? ['kafka-external'] : []),
          'store',
          ...(system.hasWorker ? ['worker'] : []),
        ]);
        const causes = ['too few replicas', 'loss of quorum', 'replica down'];
        expect(candidatesOf(draftOf(fileOf(system)).text, causes).size).toBeGreaterThan(1);
      }),
      { seed: 1, numRuns: breadth({ ci: 6, full: 300 }) },
    );
  });

  it('is no less available with another replica', () => {
    fc.assert(
      fc.property(systems, fc.constantFrom('api', 'store'), (system, tier) => {
        // Two members of a consensus group really are less available than one, and the draft warns of them.
        fc.pre(!(tier === 'store' && system.store === 'etcd' && system.counts.store === 1));
        const larger = { ...system, counts: { ...system.counts, [tier]: system.counts[tier] + 1 } };
        // A further required service would add 1. The margin is for the probes that fall into a failover.
        expect(lossOf(larger, tier)).toBeLessThan(lossOf(system, tier) + 0.15);
      }),
      { seed: 1, numRuns: breadth({ ci: 3, full: 40 }), endOnFailure: true },
    );
  });
});

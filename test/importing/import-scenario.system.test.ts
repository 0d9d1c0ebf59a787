import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hostsIn } from '../../src/importing/host-names.ts';
import { ImportError } from '../../src/importing/import-error.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../src/simulation/run-scenario.ts';
import { breadth, sampled } from '../full.ts';
import { COMPOSE, draftOf, MANIFESTS, SECRET, scenarioOf } from './inputs.ts';

const SECOND = 1e6;

const serviceOf = (input: string, name: string) => scenarioOf(input).services.find((each) => each.name === name);
const targetsOf = (input: string): string[] => [...new Set(scenarioOf(input).clients.map(({ target }) => target))];
const zonesOf = (input: string, service: string): string[] =>
  scenarioOf(input).topology.nodes.flatMap(({ owner, zone }) => (owner === service ? [zone] : []));

function messageOf(input: string): string {
  try {
    return draftOf(input).text;
  } catch (error) {
    if (error instanceof ImportError) return error.message;
    throw error;
  }
}

describe('a draft from Kubernetes manifests', () => {
  it('has the autoscaler, probes, resources and rollout of a Deployment', () => {
    expect(serviceOf(MANIFESTS, 'web')).toMatchObject({
      initial: 4,
      scaling: {
        min: 4,
        max: 9,
        request: 0.5,
        options: { cpu: 0.65, downWindow: 120 * SECOND, downPolicies: '1 per 60s' },
      },
      routing: { healthChecks: { every: 5 * SECOND, timeout: SECOND, unhealthyAfter: 3, healthyAfter: 1 } },
      startUp: { readiness: { value: 12 * SECOND } },
    });
    const { text } = draftOf(MANIFESTS);
    expect(text).toContain('strategy: {rolling: {surge: 1, unavailable: 0}}');
    // The liveness probe fails after 6 × 10 s, and the readiness probe after 3 × 5 s.
    expect(text).toContain('service: web, do: {restart: {takes: 50s}}');
    // minAvailable is 30 % of 4, rounded up to 2.
    expect(text).toMatch(/drain-web: .*unavailable: 2}/);
  });

  it('finds calls across namespaces and in ConfigMaps, and enters at the Ingress', () => {
    expect(serviceOf(MANIFESTS, 'web')).toMatchObject({
      calls: [{ target: 'api' }, { target: 'db' }, { target: 'db' }],
    });
    expect(serviceOf(MANIFESTS, 'api')).toMatchObject({ calls: [] });
    expect(targetsOf(MANIFESTS)).toEqual(['web']);
  });

  it('spreads only what a rule spreads, and marks the assumption otherwise', () => {
    expect([zonesOf(MANIFESTS, 'db'), zonesOf(MANIFESTS, 'api')]).toEqual([
      ['a', 'b', 'c'],
      ['a', 'a', 'a'],
    ]);
    expect(draftOf(MANIFESTS).text).toContain('zones: [a]  # assumed');
  });

  it('reads the CPU target of autoscaling/v1', () => {
    const v1 = MANIFESTS.replace(/metrics: .*/, 'targetCPUUtilizationPercentage: 40');
    expect(serviceOf(v1, 'web')).toMatchObject({ scaling: { options: { cpu: 0.4 } } });
  });

  it('takes a store with one replica down during its drain', () => {
    const workload = (kind: string, name: string, image: string): string =>
      `{apiVersion: apps/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {template: {spec: {containers: [{image: ${image}}]}}}}`;
    const { text } = draftOf(
      `${workload('Deployment', 'api', 'api')}\n---\n${workload('StatefulSet', 'api-db', 'postgres')}\n`,
    );
    const short = text
      .replace(/^ {2}drain-api: .*\n/m, '')
      .replace(/(drain-api-db: .*)at: \w+, every: 4w/, '$1at: 1min')
      .replace('5/s', '1/s');
    const parsed = parseScenario({ name: 'draft.yaml', text: short, sha256: '' });
    if (!parsed.ok) throw new Error(JSON.stringify(parsed));
    const result = runScenario({ ...parsed.scenario, fastForward: 'never', duration: 600 * SECOND, faults: [] }, 1);
    // The machine is off for 2 of the 10 minutes.
    expect(result.availability.time).toBeCloseTo(0.8, 1);
  });

  it('writes a memory limit only as a comment', () => {
    expect(draftOf(MANIFESTS).text.match(/^.*memory: \{.*$/gm)).toEqual([
      expect.stringMatching(/^ +# memory: \{limit: 1GiB, base: \?, perRequest: \?\}/),
    ]);
  });

  it('lists what it ignored', () => {
    expect(draftOf(MANIFESTS).ignored).toEqual(
      expect.arrayContaining([
        'Secret (1): never read',
        'Widget (1): gadget',
        'Deployment shop/web: sidecar containers, memory',
      ]),
    );
  });

  it('says which services no request reaches, and that a host is outside the input', () => {
    const { unreached, warnings } = draftOf(MANIFESTS.replace('API_HOST: api', 'API_HOST: api.example.com'));
    expect(unreached).toEqual(['api']);
    expect(warnings).toContainEqual(expect.stringMatching(/has them as comments.*: api-external$/));
  });

  it('tells a Helm template from a rendered alert rule', () => {
    for (const template of ['{{ .Values.replicas }}', '"{{ .Values.replicas }}"', '2\n  {{- if .Values.x }}']) {
      expect(messageOf(MANIFESTS.replace('replicas: 2', `replicas: ${template}`))).toContain(
        'unrendered Helm template',
      );
    }
    expect(draftOf(MANIFESTS.replace('API_HOST: api', 'rule: "{{ $labels.pod }} is down"')).services).toHaveLength(3);
  });

  it('names the field of a wrong value', () => {
    expect(messageOf(MANIFESTS.replace('replicas: 2', 'replicas: -2'))).toMatch(
      /^input.yaml:\d+: Deployment shop\/api: spec.replicas must be a whole number from 0 to 1000$/,
    );
  });
});

describe('a draft from a Compose file', () => {
  it('resolves anchors, defaults of variables and dependencies', () => {
    expect(serviceOf(COMPOSE, 'app')).toMatchObject({
      initial: 3,
      routing: { healthChecks: { every: 90 * SECOND, unhealthyAfter: 4 } },
      calls: [{ target: 'cache' }, { target: 'cache' }, { target: 'db' }, { target: 'db' }],
    });
    expect(draftOf(COMPOSE).services).toEqual(['proxy', 'app', 'db', 'cache']);
    expect(serviceOf(COMPOSE, 'db')?.kind).toBe('replicated-store');
    expect(draftOf(COMPOSE).text).toContain('target: app  # assumed: it is a dependency');
  });

  it('puts everything on one host unless the file is for Swarm', () => {
    expect(draftOf(COMPOSE).text).toContain('controlPlane: swarm');
    expect(draftOf(COMPOSE.replace(/update_config.*/, '')).text).toContain('the host fails');
  });

  it('gives a valid draft when each of 40 services calls all later ones', () => {
    const names = Array.from({ length: 40 }, (_, i) => `s${i}`);
    const services = names.map((name, i) => `  ${name}: {image: app, depends_on: [${names.slice(i + 1)}]}`);
    expect(scenarioOf(`services:\n${services.join('\n')}`).services).toHaveLength(40);
  });

  it('reads nested merge keys, and refuses aliases that multiply without end', () => {
    const nested = (depth: number): string => {
      const levels = Array.from({ length: depth }, (_, i) => `x-${i + 1}: &a${i + 1} {<<: [*a${i}, *a${i}]}`);
      return messageOf(`x-0: &a0 {image: etcd}\n${levels.join('\n')}\nservices: {kv: *a${depth}}`);
    };
    expect(nested(4)).toContain('(etcd)');
    expect(nested(40)).toContain('too many aliases');
  });
});

describe('hosts in configuration', () => {
  it.each([
    ['URL', 'postgres://api:1234@db/web', ['db']],
    ['BROKERS', 'a:9092,b:9092', ['a', 'b']],
    ['DB_HOST', 'DB', ['db']],
    ['DSN', 'Server=db;Database=web', ['db']],
    ['', 'run --db-host db --mode web', ['db']],
    ['POSTGRES_DB', 'web', []],
    ['CORS_ORIGIN', 'http://web:80', []],
  ])('%s=%s', (key, value, hosts) => {
    expect(hostsIn([key, value]).filter((host) => !/^\d+$/.test(host))).toEqual(hosts);
  });
});

describe.each([
  ['manifests', MANIFESTS, 'Kubernetes manifest'],
  ['a Compose file', COMPOSE, 'Compose file'],
])('secrets in %s', (_, input, format) => {
  const lines = input.split('\n');
  const damaged = lines.flatMap((line, i) =>
    line.includes(SECRET)
      ? [
          `\t${line}`,
          `${line} "`,
          ...['*', '!', '[', '{{', '@'].map((mark) => line.replace(/: (?=[^:]*$)/, `: ${mark}${SECRET} `)),
        ].map((each) => lines.with(i, each).join('\n'))
      : [],
  );

  it('reach neither the draft nor an error', () => {
    for (const text of [input, ...damaged, input.replace(/replicas: .*/, `replicas: ${SECRET}`)]) {
      expect(messageOf(text)).not.toContain(SECRET);
    }
  });

  it('are not quoted when the file is given as a scenario', () => {
    for (const text of sampled([input, ...damaged], 7)) {
      const parsed = JSON.stringify(parseScenario({ name: 'a.yaml', text, sha256: '' }));
      expect(parsed).toContain(format);
      expect(parsed).not.toContain(SECRET);
    }
  });
});

describe('any Compose file', () => {
  const names = [
    'web',
    'web-1',
    'n1',
    'null',
    'all',
    '7',
    'constructor',
    'a\nfaults: []',
    'x # y',
    '数据',
    'Web',
    'w'.repeat(90),
    '_x',
  ];
  const optional = <T>(...values: T[]) => fc.constantFrom(undefined, ...values);
  const service = fc.record({
    image: optional('postgres', 'etcd', 'cassandra', 'nginx', 'memcached', 'kafka', 'app', 'app'),
    ports: optional(['80']),
    depends_on: fc.subarray(names),
    healthcheck: optional({}, { interval: '500ms', retries: 5000 }),
    stop_grace_period: optional('0s'),
    deploy: fc.record({
      replicas: optional(1, 2, 5),
      resources: optional({ limits: { cpus: '0.05' } }, { limits: { cpus: 2.5 } }),
      update_config: optional(
        null,
        null,
        { parallelism: 0 },
        { parallelism: 9, delay: '1h', order: 'start-first' },
        { delay: '5s' },
      ),
    }),
  });

  it('gives a valid draft that answers every request while nothing fails', () => {
    const files = fc.dictionary(fc.constantFrom(...names), service, { minKeys: 1, maxKeys: 7 });
    fc.assert(
      fc.property(files, (services) => {
        const scenario = scenarioOf(JSON.stringify({ services }));

        expect(scenario.services.length).toBeLessThanOrEqual(Object.keys(services).length);
        expect(scenario.faults).toHaveLength(3);
        expect(runScenario({ ...scenario, fastForward: 'never', duration: 20 * SECOND, faults: [] }, 1).errors).toEqual(
          {},
        );
      }),
      { seed: 1, numRuns: breadth({ ci: 8, full: 20 }) },
    );
  });
});

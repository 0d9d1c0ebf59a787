import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { randomStream } from '../../src/core/random/random-stream.ts';
import { metricsOf } from '../../src/engine/measure/metrics.ts';
import { summarize } from '../../src/engine/measure/summarize.ts';
import { importScenario } from '../../src/importing/import-scenario.ts';
import { spanFormatOf } from '../../src/scenario/files/spans/span-formats.ts';
import { recordedFile } from '../../src/scenario/files/table/recorded-file.ts';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { fivenines, folderWith } from '../cli/fivenines.ts';
import { runText } from '../engine/service-runtime/run-text.ts';
import { jaeger, otlp, span, type TestSpan, zipkin } from '../scenario/recording/write-spans.ts';

/** Writes one trace. Times count from its start, and each function returns the id of its last span. */
function tracer(index: number, spans: TestSpan[]) {
  const add = (keys: Partial<TestSpan>): string => {
    const id = `b${spans.length}`;
    spans.push(span(`a${index}`, id, { ...keys, start: 100 * index + (keys.start ?? 0) }));
    return id;
  };
  const call = (
    parent: string,
    service: string,
    start: number,
    duration: number,
    keys: Partial<TestSpan> = {},
  ): string => {
    const caller = spans.findLast(({ id }) => id === parent)?.service;
    const client = add({ parent, service: caller, kind: 'client', name: `call ${service}`, start, duration });
    return add({ parent: client, service, kind: 'server', start: start + 0.5, duration: duration - 1, ...keys });
  };
  return { add, call };
}

type Tracer = ReturnType<typeof tracer>;

function record(count: number, write: (tracer: Tracer, index: number) => void): TestSpan[] {
  const spans: TestSpan[] = [];
  for (let index = 0; index < count; index++) write(tracer(index, spans), index);
  return spans;
}

const SECRETS = {
  'db.system': 'postgresql',
  'server.address': 'hunter2.example',
  'db.statement': 'hunter2',
  'peer.service': 'hunter2:5432',
};

/** Ten requests a second: three quarters browse, and a quarter check out. */
function shop(): TestSpan[] {
  const random = randomStream(1, 'shop');
  return record(400, ({ add, call }, index) => {
    const time = 10 + 20 * random();
    if (index % 4 > 0) {
      const root = add({ kind: 'server', name: `GET /items/${7000 + index}?key=hunter2`, duration: time + 14 });
      const catalog = call(root, 'catalog', 1, time);
      add({
        parent: catalog,
        service: 'catalog',
        kind: 'client',
        name: "SELECT 'hunter2'",
        start: 2,
        duration: 3,
        tags: SECRETS,
      });
      call(root, 'reviews', 1.1, 8);
      if (index % 4 === 1) call(root, 'ads', time + 2, 2, { failed: index % 40 === 1 });
      return;
    }
    const root = add({ kind: 'server', name: 'POST /checkout', duration: 2 * time + 6, failed: index % 40 === 0 });
    add({ parent: root, kind: 'client', name: 'POST', start: 1, duration: 2 * time, tags: { 'peer.service': 'bank' } });
    const sent = add({ parent: root, kind: 'producer', name: 'publish', start: 2 * time + 2, duration: 1 });
    add({ parent: sent, service: 'mailer', kind: 'consumer', name: 'send', start: 500, duration: 200 });
  });
}

const SHOP = shop();

function draft(text: string, compose?: string, sampling?: number) {
  const traces = [
    { name: 't.json', format: spanFormatOf(text) ?? 'otlp', open: () => recordedFile('t.json', { ok: true, text }) },
  ];
  const files = compose === undefined ? [] : [{ name: 'compose.yaml', text: compose }];
  const written = importScenario({ source: 'input', files, skipped: [], traces, sampling });
  const parsed = parseScenario({ name: 'draft.yaml', text: written.text, sha256: '' });
  expect(parsed.ok ? [] : parsed.problems.map(({ message }) => message)).toEqual([]);
  return { ...written, ...parse(written.text), names: written.services, said: written.warnings.join('\n') };
}

const callsOfWeb = (spans: readonly TestSpan[]): unknown => draft(zipkin(spans)).services.web.endpoints.GET.calls;

describe('a draft from traces', () => {
  const drafted = draft(otlp(SHOP));

  it('has the endpoints, their mix, calls, errors and the request rate', () => {
    const { web, catalog, bank, mailer } = drafted.services;
    expect(web.endpoints.GET_items_id.calls).toEqual([
      { target: 'catalog', endpoint: 'GET' },
      { target: 'reviews', endpoint: 'GET', parallel: true },
      { target: 'ads', endpoint: 'GET', share: '33.3%', required: false },
    ]);
    expect(web.endpoints.POST_checkout).toMatchObject({
      errors: '10%',
      calls: [{ target: 'bank' }, { target: 'mailer-queue' }],
    });
    expect(catalog.endpoints.GET.calls).toEqual([{ target: 'catalog-postgres' }]);
    expect([bank.kind, drafted.services['mailer-queue'].kind, mailer.consumes]).toEqual([
      'external',
      'queue',
      'mailer-queue',
    ]);
    expect(drafted.clients['users-web']).toMatchObject({
      arrivals: { poisson: '10/s' },
      endpoint: { GET_items_id: '75%', POST_checkout: '25%' },
    });
    expect(drafted.unreached).toEqual([]);
  });

  it('is the same from every format and in any order', () => {
    expect(draft(jaeger(SHOP)).services).toEqual(drafted.services);
    expect(draft(zipkin(SHOP.toReversed())).services).toEqual(drafted.services);
  });

  it('has no attribute value and no id', () => {
    expect(drafted.text).not.toMatch(/hunter2|items.7/);
  });

  it('reproduces the recorded latencies and errors', () => {
    const { topology, services, clients } = drafted;
    const users = { ...clients['users-web'], arrivals: { poisson: '40/s' } };
    const metrics = metricsOf(
      summarize([runText(stringify({ duration: '100s', topology, services, clients: { users } }), 1)]),
    );
    for (const [endpoint, prefix] of Object.entries({ GET_items_id: 'GET /items', POST_checkout: 'POST /' })) {
      const times = SHOP.filter(({ name }) => name.startsWith(prefix))
        .map(({ duration }) => duration)
        .sort((a, b) => a - b);
      for (const percentile of [50, 90]) {
        const simulated = 1000 * (metrics.get(`latency.users.${endpoint}.p${percentile}`) ?? 0);
        expect(Math.abs(simulated / times[Math.floor((times.length * percentile) / 100)] - 1)).toBeLessThan(0.05);
      }
    }
    // 1,000 checkouts: the standard deviation is 0.01.
    expect(Math.abs((metrics.get('endpoints.users.POST_checkout.availability') ?? 0) - 0.9)).toBeLessThan(0.035);
    expect(metrics.get('endpoints.users.GET_items_id.availability')).toBe(1);
    expect(metrics.get('queues.mailer-queue.processed')).toBeGreaterThan(900);
  });

  it('asks for the sampling rate, and applies it', () => {
    const sampled = draft(otlp(SHOP), undefined, 0.1);
    expect([drafted.said, sampled.said].map((said) => said.includes('--sampling'))).toEqual([true, false]);
    expect(sampled.clients['users-web'].arrivals).toEqual({ poisson: '100/s' });
  });

  it('is the same under skewed clocks, and counts them', () => {
    const skewed = draft(
      otlp(SHOP.map((each) => (each.service === 'catalog' ? { ...each, start: each.start - 5000 } : each))),
    );
    expect(skewed.services).toEqual(drafted.services);
    expect(skewed.said).toContain('300 spans lie outside their parents');
  });

  it('uses what is sound in broken traces, and counts the rest', () => {
    // The first trace loses its root, and the second one the server span of catalog.
    const lost = [SHOP[0], SHOP.find(({ service }) => service === 'catalog')];
    const broken = draft(otlp(SHOP.filter((each) => !lost.includes(each))));
    expect(broken.said).toMatch(/4 of \d+ spans were not used.*parent is missing \(3\)/);
    expect(broken.services.web.endpoints.GET_items_id.calls).toEqual(drafted.services.web.endpoints.GET_items_id.calls);
    expect(broken.names.toSorted()).toEqual(drafted.names.toSorted());
  });

  it('finds alternatives, fan-out and retries', () => {
    const calls = (write: (call: Tracer['call'], root: string, index: number) => void): unknown =>
      callsOfWeb(record(40, ({ add, call }, index) => write(call, add({ kind: 'server', duration: 50 }), index)));
    expect(calls((call, root, index) => call(root, index % 4 ? 'blue' : 'green', 1, 5))).toMatchObject([
      {
        oneOf: [
          { target: 'green', share: '25%' },
          { target: 'blue', share: '75%' },
        ],
      },
    ]);
    expect(calls((call, root) => [1, 1.1, 1.2].map((start) => call(root, 'leaf', start, 9)))).toMatchObject([
      { count: 3 },
    ]);
    expect(calls((call, root) => [1, 11].map((start) => call(root, 'leaf', start, 9)))).toEqual(
      Array(2).fill({ target: 'leaf', endpoint: 'GET' }),
    );
    expect(
      calls((call, root, index) =>
        (index % 4 ? [11] : [1, 11]).map((start) => call(root, 'leaf', start, 9, { failed: start === 1 })),
      ),
    ).toEqual([{ target: 'leaf', endpoint: 'GET', retry: expect.objectContaining({ attempts: 2 }) }]);
    expect(calls((call, root, index) => index % 2 && call(root, index % 4 > 1 ? 'blue' : 'green', 1, 5))).toMatchObject(
      [{ share: '25%' }, { share: '25%' }],
    );
    expect(calls((call, root) => call(root, 'audit', 45, 500))).toEqual([{ target: 'audit-queue' }]);
  });

  it('keeps calls together that the same requests make', () => {
    const misses = record(50, ({ add, call }, index) => {
      const root = add({ kind: 'server', duration: index % 5 > 0 ? 5 : 55 });
      if (index % 5 === 0) for (const [at, target] of ['x', 'y', 'z'].entries()) call(root, target, 1 + 11 * at, 10);
    });
    const { topology, services } = draft(zipkin(misses));
    const clients = { users: { target: 'web', arrivals: { poisson: '100/s' } } };
    const metrics = metricsOf(summarize([runText(stringify({ duration: '10s', topology, services, clients }), 1)]));
    // The own time is 5 or 28 ms. If it or the calls were drawn independently, p90 would be below 40 ms.
    expect(metrics.get('latency.users.GET.p50')).toBeLessThan(0.009);
    expect(metrics.get('latency.users.GET.p90')).toBeGreaterThan(0.05);
  });

  it('leaves out load generators, health checks and calls that close a cycle', () => {
    const { names, said } = draft(
      zipkin(
        record(40, ({ add, call }) => {
          const web = call(add({ service: 'load-generator', duration: 40 }), 'web', 1, 30);
          const cart = call(web, 'cart', 2, 20);
          for (const start of [3, 9, 15]) call(cart, 'web', start, 5, { name: 'GET /session' });
          add({ service: 'other', kind: 'server', name: 'GET /healthz' });
        }),
      ),
    );
    expect(names).toEqual(['web', 'cart']);
    expect(said).toContain('120 traced calls from cart to web would close a cycle');
    expect(said).toContain('health checks and scrapes (40)');
  });

  it('takes the deployment from a Compose file, and the calls from the traces', () => {
    const compose = `services:
  web: {image: shop, ports: ["80:80"], deploy: {replicas: 3}, depends_on: [catalog-service, mailer, sessions]}
  catalog-service: {image: shop, deploy: {replicas: 2}}
  mailer: {image: shop}
  db: {image: postgres}
  sessions: {image: redis}`;
    const { services, said } = draft(otlp(SHOP), compose);
    expect([services.web.instances, services['catalog-service'].instances]).toEqual([3, 2]);
    expect(services['catalog-service'].endpoints.GET.calls).toEqual([{ target: 'db' }]);
    expect(services.web.calls).toEqual([{ target: 'sessions' }]);
    expect(said).toMatch(/no workload has the name.*reviews, ads/);
  });

  it('takes replicas from Kubernetes manifests', () => {
    const deployment = (name: string, replicas: number): string =>
      stringify({
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: { name },
        spec: {
          replicas,
          template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image: 'shop' }] } },
        },
      });
    const { services } = draft(otlp(SHOP), [deployment('web', 3), deployment('catalog', 2)].join('---\n'));
    expect([services.web.instances, services.catalog.instances]).toEqual([3, 2]);
    expect(services.web.endpoints).toEqual(drafted.services.web.endpoints);
  });

  it('warns of a service whose name is spelled in two ways', () => {
    const spans = record(40, ({ add, call }, index) => {
      call(add({ kind: 'server', name: 'GET', duration: 10 }), index % 2 === 0 ? 'cart-api' : 'Cart_API', 1, 5);
    });
    expect(draft(otlp(spans)).said).toContain('"cart-api" and "Cart_API" are separate services');
    expect(drafted.said).not.toContain('separate services');
  });

  it('is written by init from folders, several files and standard input', () => {
    const [web, others] = [true, false].map((isWeb) => SHOP.filter(({ service }) => (service === 'web') === isWeb));
    const cwd = folderWith({ 'compose.yaml': 'services: {web: {image: shop, deploy: {replicas: 3}}}' });
    writeFileSync(join(cwd, 'web.jsonl.gz'), gzipSync(otlp(web)));
    const { stdout } = fivenines(['init', '--from', '.', '--from', '-', '--sampling', '50%', '-'], {
      cwd,
      input: zipkin(others),
    });
    expect(stdout).toMatch(/instances: 3.*target: catalog.*poisson: 20\/s/s);
    expect(fivenines(['init', '--from', 'compose.yaml', '--sampling', '5%', '-'], { cwd }).status).toBe(2);
  });
});

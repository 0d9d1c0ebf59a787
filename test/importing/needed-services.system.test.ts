import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { readImport } from '../../src/host/files/read-import.ts';
import { importScenario } from '../../src/importing/import-scenario.ts';
import { draftOf, folderOf, graphOf, SECRET, scenarioOf } from './inputs.ts';

const web = (environment = {}) => ({ image: 'web', ports: ['80:80'], environment });
const written = (input: object, choices = {}) =>
  parse(
    importScenario({ source: 'in', files: [{ name: 'in', text: JSON.stringify(input) }], skipped: [], choices }).text,
  );
const entriesOf = (input: object, choices = {}) =>
  Object.keys(written(input, choices).clients).flatMap((name) => /^users-(.*)/.exec(name)?.[1] ?? []);
const object = (kind: string, name: string, spec: object, apiVersion = 'v1') => ({
  apiVersion,
  kind,
  metadata: { name },
  spec,
});
const deployment = (name: string, env: object[] = [], image = name, pod = {}) =>
  object('Deployment', name, { template: { spec: { containers: [{ name, image, env }], ...pod } } });
const draftFrom = (files: Record<string, string>, names = ['']) => {
  const folder = folderOf(files);
  return importScenario(readImport(names.map((name) => join(folder, name))));
};

describe('a draft keeps what the system needs', () => {
  it.each([
    [{ web: web({ BLOBS_URL: 'http://registry' }), registry: { image: 'blobs' } }, ['registry', 'web → registry']],
    [{ web: web({ CHAT_URL: 'http://chat-bot' }), 'chat-bot': { image: 'chat' } }, ['chat-bot', 'web → chat-bot']],
    [
      {
        edge: { image: 'caddy', ports: ['80:80'], depends_on: ['read', 'write'] },
        read: { image: 'grafana/tempo', command: '-target=read' },
        write: { image: 'grafana/tempo', command: '-target=write' },
      },
      ['edge → read|write', 'read', 'write'],
    ],
    [
      { web: web({ DB_HOST: `${SECRET}.example.com`, SMTP_HOST: 'mx.example.com', APP_URL: 'https://example.com' }) },
      ['db-external', 'web → db-external'],
    ],
  ])('in system %#', (services, graph) => {
    expect(graphOf({ services })).toEqual(graph);
    expect(draftOf(JSON.stringify({ services })).text).not.toContain(SECRET);
  });

  it('with a database whose address is in a Secret', () => {
    const env = [{ name: 'DATABASE_URL', valueFrom: { secretKeyRef: { name: 'a', key: 'b' } } }];
    expect(graphOf([deployment('web', env)])).toEqual(['database-external', 'web → database-external']);
  });

  it('lists what it leaves out, and follows --keep, --drop and --entry', () => {
    const input = { services: { web: web({ PAY_URL: 'https://pay.example.com' }), charts: { image: 'grafana' } } };
    expect(written(input).leftOut).toEqual([expect.stringContaining('charts')]);
    const { services, leftOut } = written(input, { keep: ['charts'], drop: ['pay-external'] });
    expect([Object.keys(services).sort(), leftOut]).toEqual([
      ['charts', 'web'],
      [expect.stringContaining('pay-external')],
    ]);
    expect(entriesOf(input, { entry: ['charts'] })).toEqual(['charts']);
    expect(() => written(input, { keep: ['chart'] })).toThrow('Did you mean charts?');
  });

  it('lets users enter at every route and published proxy, and not at its clients', () => {
    const rules = ['web', 'api'].map((name) => ({ http: { paths: [{ backend: { service: { name } } }] } }));
    const front = deployment('web', [{ name: 'API_HOST', value: 'api' }]);
    expect(entriesOf([front, deployment('api'), object('Ingress', 'site', { rules })])).toEqual(['web', 'api']);
    const edge = { image: 'nginx', ports: ['80:80'], depends_on: ['api'] };
    const services = { edge, api: { image: 'api' }, sweep: web({ API_URL: 'http://edge' }), worker: web() };
    expect(entriesOf({ services })).toEqual(['edge']);
  });

  it.each([
    [['127.0.0.1:8888:8888'], web(), ['web']],
    [[{ target: 8888, published: 8888, host_ip: '::1' }], web(), ['web']],
    [['8888:8888'], web(), ['focus', 'web']],
    // A proxy on the host forwards to these ports.
    [['127.0.0.1:8888:8888'], { image: 'web', ports: ['127.0.0.1:80:80'] }, ['focus', 'web']],
  ])('takes a loopback port beside a public front end for an admin port: %j', (ports, front, entries) => {
    expect(entriesOf({ services: { web: front, focus: { image: 'focus', ports } } }).sort()).toEqual(entries);
  });

  it.each([
    ['10000:10000/udp', 'bridge', ['back', 'web']],
    [{ target: 10000, published: 10000, protocol: 'udp' }, 'bridge', ['back', 'web']],
    ['993:993', 'imap', ['back', 'web']],
    ['127.0.0.1:993:993', 'imap', ['web']],
    ['8080:8080', 'api', ['web']],
    ['6831:6831/udp', 'jaegertracing/all-in-one', ['web']],
  ])('lets users enter at a port for mail or media, although a front end calls it: %j', (port, image, entries) => {
    const services = { web: web({ BACK_HOST: 'back' }), back: { image, ports: [port] } };
    expect(entriesOf({ services }).sort()).toEqual(entries);
  });

  it.each([null, ''])('takes VIRTUAL_HOST with the value %j for no route', (value) => {
    const role = (command: string) => ({ image: 'desk', command, environment: { VIRTUAL_HOST: value } });
    const services = { web: { ...role('web'), ports: ['80:80'] }, socket: role('socket'), clock: role('clock') };
    expect([graphOf({ services }), entriesOf({ services })]).toEqual([['clock', 'socket', 'web'], ['web']]);
  });

  it('invents no host from a switch, or from a key of its own Redis', () => {
    const services = {
      web: { ...web({ ONLY_OWN_HOSTNAME: 'n', REDIS_HOST: 'redis' }), volumes: ['./maps.conf:/etc/maps.conf'] },
      redis: { image: 'redis' },
    };
    const { text } = draftFrom({
      'compose.yaml': JSON.stringify({ services }),
      'maps.conf': 'map = "redis://DOMAINS";',
    });
    expect(Object.keys(parse(text).services).sort()).toEqual(['redis', 'web']);
  });

  it('names outside hosts in its notes as in its services', () => {
    const user = (host: string) => ({ ...web({ DB_HOST: `${host}.example.com` }), image: host });
    const input = { services: { pets: user('pets'), vets: user('vets') } };
    expect(graphOf(input)).toEqual(['db-external', 'db-external_2', 'pets → db-external', 'vets → db-external_2']);
    expect(draftOf(JSON.stringify(input)).text).toContain('availability: db-external, db-external_2');
  });

  it('does not let a request wait for metrics, a mail relay or a setup task', () => {
    const services = {
      web: { ...web({ METRICS_EXPORT_URI: 'proxy://sink:2878' }), depends_on: ['smtp', 'buckets'] },
      sink: { image: 'sink' },
      smtp: { image: 'relay' },
      buckets: { image: 'minio/mc' },
    };
    expect(graphOf({ services })).toEqual(['sink', 'smtp', 'web → sink? smtp?']);
  });

  it('layers Compose files, and names those that it has not read', () => {
    const files = {
      'compose.yaml': 'services: {web: {image: web}}',
      'compose.prod.yaml': 'services: {web: {scale: 4}}',
    };
    expect(parse(draftFrom(files, Object.keys(files)).text).services.web.instances).toBe(4);
    expect(parse(draftFrom(files, Object.keys(files)).text).name).toMatch(/compose.yaml and 1 more$/);
    expect(parse(draftFrom(files).text).leftOut).toEqual([expect.stringContaining('compose.prod.yaml')]);
  });

  it.each([
    ['base/kustomization.yaml', 'resources: [a.yaml]', 'kubectl kustomize'],
    ['main.tf', 'variable "a" {}', 'Terraform'],
    ['stack.yaml', 'Resources:\n  A: {Type: AWS::ECS::Service, Name: !Ref B}', 'CloudFormation'],
    ['values.yaml', 'image: {tag: 1}', 'helm template'],
  ])('refuses %s with the next step', (name, text, advice) => {
    for (const path of ['', name]) expect(() => draftFrom({ [name]: text }, [path])).toThrow(advice);
  });
});

describe('the fields of known objects', () => {
  const caller = (host: string) => deployment('web', [{ name: 'HOST_A', value: host }]);

  it('are listed as ignored if no reader has used them', () => {
    const rule = object('DestinationRule', 'web', { host: 'web', trafficPolicy: { connectionPool: { tcp: 1 } } });
    expect(draftOf(JSON.stringify([deployment('web', [], 'web', { nodeName: SECRET }), rule])).ignored).toEqual(
      expect.arrayContaining(['Deployment web: nodeName', 'DestinationRule web: trafficPolicy.connectionPool']),
    );
    expect(draftOf('services: {web: {image: web, oom_kill_disable: true}}').ignored).toEqual([
      'service web: oom_kill_disable',
    ]);
  });

  it.each([
    [undefined, { attempts: 3 }],
    [
      { attempts: 1, backoff: '1s', retryOn: '5xx' },
      { backoff: '1s..10s', on: expect.arrayContaining(['overload']) },
    ],
  ])("map Istio's retries %j", (retries, retry) => {
    const route = object('VirtualService', 'api', {
      hosts: ['api'],
      http: [{ route: [{ destination: { host: 'api' } }], retries }],
    });
    expect(written([caller('api'), deployment('api'), route]).services.web.calls).toMatchObject([{ retry }]);
  });

  it.each([
    [{ postgresql: { synchronous: { number: 1 } } }, { timeout: '0s' }],
    [{ postgresql: { synchronous: { number: 1, dataDurability: 'preferred' } } }, {}],
    [{ maxSyncReplicas: 1, failoverDelay: 45 }, { agreementDelay: '45s' }],
  ])("map CloudNativePG's %j", (spec, options) => {
    const affinity = { topologyKey: 'topology.kubernetes.io/zone', enablePodAntiAffinity: false };
    const input = [
      caller('pg-rw'),
      object('Cluster', 'pg', { instances: 2, affinity, ...spec }, 'postgresql.cnpg.io/v1'),
    ];
    const { pg } = written(input).services;
    expect([pg.zones, pg.options]).toEqual([['a'], { acknowledge: 'semi-synchronous', replicas: 1, ...options }]);
    expect(scenarioOf(JSON.stringify(input)).warnings).toEqual([]);
  });

  it.each([
    [{ streamLength: '40' }, { target: 40 }],
    [
      { consumerGroup: 'g', lagCount: '9', streamLength: '40', activationLagCount: '2' },
      { target: 9, activation: 2 },
    ],
  ])("map KEDA's %j", (metadata, options) => {
    const scaler = object('ScaledObject', 's', {
      scaleTargetRef: { name: 'worker' },
      triggers: [{ type: 'redis-streams', metadata }],
    });
    const { services } = written([caller('redis'), deployment('redis'), deployment('worker'), scaler]);
    expect(services.worker.autoscaler).toEqual({ 'queue-length': options });
  });
});

it('leaves its changes to the candidates of the kinds, and has no free failover', () => {
  const env = ['db', 'kafka'].map((value) => ({ name: `${value}_HOST`, value }));
  const input = [
    deployment('web', env),
    deployment('db', [], 'postgres'),
    deployment('kafka'),
    deployment('worker', env),
  ];
  const { compare, services, maintenance } = written(input);
  expect(compare).toBeUndefined();
  expect(services.db.options.failover).toBe('manual');
  const planned = [...Object.values(maintenance), ...services.web.releases, ...services.worker.releases];
  expect(new Set(planned.map(({ at }) => at)).size).toBe(6);
});

describe('OTLP spans', () => {
  const span = (traceId: string, spanId: string, kind: number, ms: number, more = {}) => {
    const start = 1.7e18 + Number(traceId) * 1e9;
    return {
      traceId,
      spanId,
      name: 'work',
      kind,
      startTimeUnixNano: `${start}`,
      endTimeUnixNano: `${start + ms * 1e6}`,
      ...more,
    };
  };
  const traced = (spansByService: Record<string, object[]>) => {
    const resourceSpans = Object.entries(spansByService).map(([stringValue, spans]) => ({
      resource: { attributes: [{ key: 'service.name', value: { stringValue } }] },
      scopeSpans: [{ spans }],
    }));
    return parse(draftFrom({ 'spans.json': JSON.stringify({ resourceSpans }) }).text);
  };

  it('divide a batch below a poll among the producers that it links to', () => {
    const links = ['1', '2'].map((id) => ({ trace_id: id, span_id: 'b' }));
    const { services, clients } = traced({
      shop: ['1', '2'].flatMap((id) => [span(id, 'a', 2, 9), span(id, 'b', 4, 1, { parentSpanId: 'a' })]),
      mailer: [span('3', 'c', 5, 1), span('3', 'd', 5, 20, { parentSpanId: 'c', links })],
    });
    expect(services.mailer).toMatchObject({
      consumes: 'mailer-queue',
      serviceTime: '1ms',
      endpoints: { work: { waitTime: '9ms' } },
    });
    expect(Object.keys(clients)).toEqual(['users-shop', 'probes-shop']);
  });

  it('may have a status as text, two encodings of a name, and a service with only a client span', () => {
    const attributes = [{ key: 'peer.service', value: { stringValue: 'vault' } }];
    const { services } = traced({
      'men\u00fc': [span('1', 'a', 2, 9, { status: { code: '2' } })],
      'menu\u0308': [span('2', 'a', 2, 9)],
      library: [span('2', 'b', 3, 2, { parentSpanId: 'a', attributes })],
    });
    expect(Object.keys(services)).toEqual(['men', 'library', 'vault']);
    expect(services.men.endpoints.work.errors).toBe('50%');
  });
});

/** Zone-local routing in Kubernetes and Istio, and the choice among brokers. */
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { draftOf, graphOf, scenarioOf } from './inputs.ts';

const object = (kind: string, name: string, spec: object, annotations = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, annotations },
  spec,
});
const deployment = (container = {}) =>
  object('Deployment', 'api', {
    replicas: 12,
    template: {
      metadata: { labels: { app: 'api' } },
      spec: { containers: [{ name: 'api', image: 'api', ...container }] },
    },
  });
const service = (spec = {}, annotations = {}, name = 'api') =>
  object('Service', name, { selector: { app: 'api' }, ...spec }, annotations);
const rule = (trafficPolicy: object, host = 'api') => object('DestinationRule', 'rule', { host, trafficPolicy });
const ROUTE = object('VirtualService', 'route', {
  hosts: ['api'],
  http: [{ route: [{ destination: { host: 'api' } }] }],
});

function imported(...objects: object[]) {
  const input = JSON.stringify(objects);
  expect(scenarioOf(input).warnings).toEqual([]);
  const { text, ignored, warnings } = draftOf(input);
  return { ...parse(text).services.api, notes: [...ignored, ...warnings].join('\n') };
}

const CLOSE = { trafficDistribution: 'PreferClose' };
const HEADLESS = { clusterIP: 'None' };
const AUTO = { 'service.kubernetes.io/topology-mode': 'Auto' };
const outlierDetection = { consecutive5xxErrors: 5 };
const locality = (localityLbSetting: object) => ({ outlierDetection, loadBalancer: { localityLbSetting } });
const LEAST = 'power-of-two';
const LOCAL = { nearest: { by: 'zone' } };
const SPILLING = { nearest: { by: 'zone', over: LEAST, overprovisioning: 1.4 } };
const failover = (over = LEAST) => ({ nearest: { ...SPILLING.nearest, over, ignoreUnready: true } });

describe('the balancer of a Service', () => {
  it.each<[string, object[], unknown, RegExp?]>([
    ['topology-mode', [service({}, AUTO)], LOCAL, /topology-mode of Service api is taken/],
    ['its older name', [service({}, { 'service.kubernetes.io/topology-aware-hints': 'auto' })], LOCAL],
    ['a disabled mode', [service({}, { 'service.kubernetes.io/topology-mode': 'Disabled' })], undefined],
    ['another mode', [service({}, { 'service.kubernetes.io/topology-mode': 'a.io/b' })], undefined, /other than Auto/],
    [
      'no address',
      [service({ ...CLOSE, ...HEADLESS }, AUTO)],
      undefined,
      /trafficDistribution, as.*topology-mode, as/s,
    ],
    ['a headless twin', [service(CLOSE), service(HEADLESS, {}, 'api-pods')], LOCAL],
    ['a rule', [service(), rule({})], LEAST],
    ['a route', [service(), ROUTE], LEAST],
    ['outlier detection', [service(), rule({ outlierDetection })], failover()],
    ['only a rule in the input', [rule({ outlierDetection })], failover()],
    ['detection that ejects nothing', [rule({ outlierDetection: { consecutive5xxErrors: 0 } })], failover()],
    ['a chosen balancer', [rule({ outlierDetection, loadBalancer: { simple: 'RANDOM' } })], failover('random')],
    ['no balancing', [rule({ outlierDetection, loadBalancer: { simple: 'PASSTHROUGH' } })], undefined],
    ['locality switched off', [service(CLOSE), rule(locality({ enabled: false }))], LEAST],
    ['weights', [rule(locality({ distribute: [{ from: 'a/*' }] }))], LEAST, /localityLbSetting.distribute/],
    ['priority by region', [rule(locality({ failoverPriority: ['topology.kubernetes.io/region'] }))], LEAST],
    ['locality alone', [rule({ loadBalancer: { localityLbSetting: { enabled: true } } })], LEAST, /without outlier/],
    ['trafficDistribution in a mesh', [service(CLOSE), rule({})], SPILLING],
    ['trafficDistribution beside locality', [service(CLOSE), rule(locality({ enabled: true }))], SPILLING],
    ['topology-mode in a mesh', [service({}, AUTO), rule({})], LEAST, /Istio does not follow/],
    ['no address in a mesh', [service(HEADLESS), rule(locality({ enabled: true }))], undefined, /loadBalancer, as/],
    ['a rule for many hosts', [service(), rule({ outlierDetection }, '*.local')], undefined, /rule: trafficPolicy/],
  ])('with %s', (_, objects, balancer, note = /^/) => {
    const api = imported(deployment(), ...objects);
    expect([api.balancer, api.notes]).toEqual([balancer, expect.stringMatching(note)]);
  });
});

describe("Istio's outlier detection", () => {
  it('takes a maxEjectionPercent of 0 for its default', () => {
    const api = imported(deployment(), rule({ outlierDetection: { maxEjectionPercent: 0 } }));
    expect(api.outlierEjection.maxShare).toBe('10%');
  });

  it('forgets the ejection of a pod that was not ready, unless the Service prefers a zone', () => {
    const probed = deployment({ readinessProbe: { periodSeconds: 5 } });
    const earlyReturn = (...objects: object[]) =>
      imported(...objects, rule({ outlierDetection })).outlierEjection.earlyReturn;
    expect(earlyReturn(probed, service())).toBe('recovery');
    expect(earlyReturn(probed, service(CLOSE))).toBeUndefined();
    expect(earlyReturn(deployment(), service())).toBeUndefined();
  });
});

describe('a consumer with two brokers', () => {
  it.each([
    ['jobs', 'rabbitmq', ['news-mq', 'jobs-mq'], {}, 'jobs-mq'],
    ['shop-mail-worker', 'redis', ['shop-redis', 'shop-mails-redis'], {}, 'shop-mails-redis'],
    ['indexer', 'kafka', ['events', 'indexer-kafka'], {}, 'indexer-kafka'],
    ['worker', 'rabbitmq', ['left', 'right'], { BROKER_URL: 'amqp://right', AUDIT_URL: 'amqp://left' }, 'right'],
    ['mail-worker', 'redis', ['mail-redis', 'shared'], { BROKER_URL: 'redis://shared' }, 'shared'],
    ['worker', 'rabbitmq', ['left', 'right'], {}, 'left'],
  ])('%s of %s %j with %j consumes from %s, as a decision to check', (name, image, brokers, environment, chosen) => {
    const services = {
      api: { image: 'api', ports: ['80:80'], depends_on: brokers },
      [name]: { image: 'app', depends_on: brokers, environment },
      ...Object.fromEntries(brokers.map((broker) => [broker, { image }])),
    };
    expect(graphOf({ services })).toContainEqual(expect.stringContaining(`${name} ← ${chosen}`));
    expect(draftOf(JSON.stringify({ services })).warnings).toContainEqual(
      expect.stringContaining(`${name} uses several brokers, and is taken to consume from ${chosen} and not`),
    );
  });

  it('consumes from Redis beside RabbitMQ if a setting calls Redis its broker', () => {
    const services = {
      api: { image: 'api', ports: ['80:80'], depends_on: ['redis', 'rabbit'] },
      worker: { image: 'app', depends_on: ['redis', 'rabbit'], environment: { CELERY_BROKER_URL: 'redis://redis' } },
      redis: { image: 'redis' },
      rabbit: { image: 'rabbitmq' },
    };
    expect(draftOf(JSON.stringify({ services })).warnings).toContainEqual(
      expect.stringContaining('is taken to consume from redis and not from rabbit'),
    );
  });
});

describe("a web server with its application's environment", () => {
  const targetsOf = (front: string) => {
    const { services } = parse(
      draftOf(`x-env: &env {DATABASE_HOST: db}
services:
  shop-nginx: {environment: *env, ports: ["80:80"], ${front}}
  app: {image: example/shop, environment: *env, ports: ["81:81"]}
  db: {image: "postgres:17"}`).text,
    );
    const { target, calls = [{ target }] } = services['shop-nginx'];
    return JSON.stringify(calls);
  };

  it.each(['example/shop', 'nginx', 'caddy'])('calls only the application, with the image %s', (image) => {
    expect(targetsOf(`image: ${image}, depends_on: [app]`)).toBe('[{"target":"app"}]');
  });

  it.each(['image: kong, depends_on: [app]', 'image: example/php'])('keeps its database with %s', (front) => {
    expect(targetsOf(front)).toContain('"db"');
  });
});

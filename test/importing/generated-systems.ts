/** Generated systems, each written as Compose or Kubernetes files in the ways that people write redundancy. */
import fc from 'fast-check';

const optional = <T>(...values: T[]) => fc.constantFrom(undefined, ...values);

export const systems = fc.record({
  platform: fc.constantFrom('compose', 'kubernetes'),
  /** Whether each instance is an object of its own, in place of `replicas`. */
  isSplit: fc.boolean(),
  proxy: optional('nginx', 'haproxy', 'traefik'),
  store: fc.constantFrom('postgres', 'redis', 'etcd', 'kafka', 'rabbitmq', 'cassandra', 'patroni'),
  hasWorker: fc.boolean(),
  counts: fc.record({ api: fc.integer({ min: 1, max: 2 }), store: fc.integer({ min: 1, max: 3 }) }),
  kind: fc.constantFrom('Deployment', 'StatefulSet', 'Rollout'),
  minReadySeconds: optional(10),
  strategy: optional(
    { type: 'Recreate' },
    { blueGreen: {} },
    { canary: { steps: [{ setWeight: 20 }, { pause: {} }] } },
  ),
  probe: optional({}, { periodSeconds: 2, timeoutSeconds: 5 }),
  mesh: optional({ timeout: '0.5s' }, { retries: { attempts: 2, perTryTimeout: '200ms', retryOn: '5xx' } }),
  trigger: optional('cpu', 'kafka', 'prometheus'),
});

export type GeneratedSystem = typeof systems extends fc.Arbitrary<infer T> ? T : never;

const numbered = (name: string, count: number): string[] => Array.from({ length: count }, (_, i) => `${name}${i + 1}`);

function compose({ isSplit, proxy, store, hasWorker, counts, probe }: GeneratedSystem): object {
  const [apis, stores] = isSplit
    ? [numbered('api', counts.api), numbered('store', counts.store)]
    : [['api'], ['store']];
  const environment = { STORE_HOSTS: stores.join() };
  const rules = {
    nginx: `upstream all {${apis.map((name) => `server ${name}:80;`).join(' ')}} server {location / {proxy_pass http://all;}}`,
    haproxy: `backend all\n  option redispatch\n${apis.map((name) => `  server ${name} ${name}:80 check\n`).join('')}`,
  };
  const api = {
    image: 'example/api',
    environment,
    healthcheck: probe && { interval: '2s', timeout: '5s', start_period: '3s' },
    labels: proxy === 'traefik' ? ['traefik.http.services.api.loadbalancer.server.port=80'] : [],
    scale: isSplit ? 1 : counts.api,
  };
  const services = {
    front: { image: proxy ?? 'example/front', ports: ['80:80'], depends_on: apis, configs: ['rules'] },
    ...Object.fromEntries(apis.map((name) => [name, api])),
    ...Object.fromEntries(stores.map((name) => [name, { image: store, scale: isSplit ? 1 : counts.store }])),
    ...(hasWorker && { worker: { image: 'example/worker', environment } }),
  };
  return { services, configs: { rules: { content: rules[proxy as 'nginx'] ?? '' } } };
}

export const object = (kind: string, name: string, spec: object, apiVersion = 'v1'): object => ({
  apiVersion,
  kind,
  metadata: { name },
  spec,
});

export const service = (name: string, spec: object = {}): object =>
  object('Service', name, { selector: { app: name }, ...spec });

/** `app` is the label of its pods. */
export const workload = (
  name: string,
  container: object = {},
  spec: object = {},
  { kind = 'Deployment', app = name } = {},
): object =>
  object(kind, name, {
    template: { metadata: { labels: { app } }, spec: { containers: [{ image: `example/${app}`, ...container }] } },
    ...spec,
  });

export const env = (variables: Record<string, string>): object => ({
  env: Object.entries(variables).map(([name, value]) => ({ name, value })),
});

function kubernetes(system: GeneratedSystem): object {
  const { isSplit, proxy, store, hasWorker, counts, kind, minReadySeconds, strategy, probe, mesh, trigger } = system;
  const tier = (app: 'api' | 'store', container: object, spec: object = {}): object[] =>
    (isSplit ? numbered(app, counts[app]) : [app]).map((name) =>
      workload(name, container, { replicas: isSplit ? 1 : counts[app], ...spec }, { kind, app }),
    );
  const uses = env({ STORE_HOST: 'store' });
  const scaler = {
    scaleTargetRef: { name: 'worker' },
    maxReplicaCount: 3,
    triggers: [{ type: trigger, metadata: { value: '50' } }],
  };
  return [
    workload('front', { image: proxy ?? 'example/front', ...env({ API_URL: 'http://api' }) }),
    ...tier('api', { ...uses, readinessProbe: probe, livenessProbe: probe }, { minReadySeconds, strategy }),
    ...tier('store', { image: store }),
    ...[service('front', { type: 'LoadBalancer' }), service('api'), service('store')],
    ...(hasWorker ? [workload('worker', uses), ...(trigger ? [object('ScaledObject', 'worker', scaler)] : [])] : []),
    ...(mesh
      ? [
          object('VirtualService', 'api', {
            hosts: ['api'],
            http: [{ route: [{ destination: { host: 'api' } }], ...mesh }],
          }),
        ]
      : []),
  ];
}

export const fileOf = (system: GeneratedSystem): string =>
  JSON.stringify(system.platform === 'compose' ? compose(system) : kubernetes(system));

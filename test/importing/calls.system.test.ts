import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { candidatesOf } from '../simulation/compare/remedies/search.ts';
import { env, object, service, workload } from './generated-systems.ts';
import { draftOf, graphOf, SECRET } from './inputs.ts';

const web = (more: object = {}): object => ({ image: 'shop', ports: ['80:80'], ...more });
const draft = (input: object) => draftOf(JSON.stringify(input));
const servicesOf = (input: object) => parse(draft(input).text).services;

describe('the calls of a draft', () => {
  const book = {
    CART_URL: 'http://cart',
    MAIL_URL: 'http://mail',
    CART_STORE_HOST: 'cart-db',
    MAIL_STORE_HOST: 'mail-db',
  };

  it.each<[string, object, string[]]>([
    ['need evidence', { web: web(), pg: { image: 'postgres' } }, ['pg', 'web']],
    [
      'go to the store that is named after a service',
      { web: web(), cartservice: { image: 'cart' }, 'redis-carts': { image: 'redis' } },
      ['cartservice → redis-carts', 'redis-carts', 'web'],
    ],
    [
      'are optional to telemetry and discovery, and do not come from load generators',
      {
        web: web({
          depends_on: ['sink', 'eureka', 'jaeger'],
          environment: { OTEL_EXPORTER_OTLP_ENDPOINT: 'http://sink:4317' },
        }),
        sink: { build: 'sink' },
        eureka: { build: 'eureka' },
        jaeger: { image: 'jaegertracing/all-in-one' },
        loadgen: { build: 'load', ports: ['8089:8089'], depends_on: ['web'] },
      },
      ['eureka', 'jaeger', 'sink', 'web → eureka? jaeger? sink?'],
    ],
    [
      'do not follow from health checks, or a dependency on what a called service needs',
      {
        web: web({
          environment: [
            'API_URL=http://api',
            'MAIL_HOST=mail',
            'ADS_URL=http://ads/health',
            'SERVICE_REGISTRY_HOST=names',
          ],
          depends_on: ['api', 'pg'],
        }),
        api: { image: 'api', environment: ['DbConnection=pg', 'SERVICE_REGISTRY_HOST=names'] },
        ads: { image: 'ads' },
        mail: { image: 'mail' },
        names: { image: 'names' },
        pg: { image: 'postgres' },
      },
      ['ads', 'api → names? pg', 'mail', 'names', 'pg', 'web → api mail names?'],
    ],
    [
      'follow from the variables of a Dockerfile',
      { web: web({ build: { dockerfile_inline: 'FROM node\nENV A=1 \\\n  API_HOST=api' } }), api: { image: 'api' } },
      ['api', 'web → api'],
    ],
    [
      'are optional where a dependency is not required',
      {
        web: web({ environment: ['ADS_URL=http://ads'], depends_on: { ads: { required: false } } }),
        ads: { image: 'ads' },
      },
      ['ads', 'web → ads?'],
    ],
    [
      'do not follow from a shared list of addresses',
      {
        web: web({ environment: book }),
        cart: { image: 'cart', environment: book },
        mail: { image: 'mail', environment: book },
        'cart-db': { image: 'mysql' },
        'mail-db': { image: 'mysql' },
      },
      ['cart → cart-db', 'cart-db', 'mail → mail-db', 'mail-db', 'web → cart mail'],
    ],
    [
      'of a proxy follow labels, and not the order of starting',
      {
        edge: { image: 'traefik', depends_on: ['hidden'] },
        site: { image: 'site', depends_on: ['edge'], labels: { 'traefik.http.routers.site.rule': 'Host(`a`)' } },
        api: { image: 'api', deploy: { labels: ['traefik.enable=true'] } },
        hidden: { image: 'hidden', labels: ['traefik.enable=false'] },
      },
      ['api', 'edge → api|site', 'hidden', 'site'],
    ],
    [
      'become messages for a worker, which never causes further ones',
      {
        web: web({ depends_on: ['redis'] }),
        jobs: {
          image: 'shop',
          command: 'celery -A shop worker',
          environment: ['HOOK_URL=http://web'],
          depends_on: ['redis', 'pg'],
        },
        redis: { image: 'redis' },
        pg: { image: 'postgres' },
      },
      ['jobs ← redis → pg', 'pg', 'redis', 'web → redis'],
    ],
  ])('%s', (_, services, graph) => {
    expect(graphOf({ services })).toEqual(graph);
  });

  it('are called incomplete, with what is unreached', () => {
    const { notices, text } = draft({ services: { web: web(), pg: { image: 'postgres' } } });
    expect(notices.join('\n')).toMatch(/The draft is incomplete:\n {2}- no request reaches pg.*\n.*traces/);
    expect(text).toContain('# The draft is incomplete:');
  });

  it('do not fill a queue that has no consumer', () => {
    expect(servicesOf({ services: { web: web({ depends_on: ['bus'] }), bus: { image: 'nats' } } }).bus.kind).toBe(
      'replicated-store',
    );
  });

  it('explain every share', () => {
    const names = Array.from({ length: 12 }, (_, i) => `part${'x'.repeat(i)}`);
    const parts = Object.fromEntries(names.map((name) => [name, { image: name, depends_on: ['pg'] }]));
    const lines = draft({
      services: { web: web({ depends_on: names }), ...parts, pg: { image: 'postgres' } },
    }).text.match(/.*share: .*/g);
    expect(lines).toHaveLength(24);
    for (const line of lines ?? []) expect(line).toMatch(/share limits it to 10 calls|one write for ten reads/);
  });

  it('suggest further hosts for a Compose file', () => {
    const candidates = candidatesOf(draft({ services: { web: web() } }).text, ['too few replicas']);
    expect(candidates.get('redundancy for every service (a combination)')).toEqual(
      expect.arrayContaining(['topology.zones=[a, b, c]', 'services.web.instances=2']),
    );
  });
});

describe('products in a draft', () => {
  const behind = (image: string, content: string) => ({
    services: {
      edge: { image, ports: ['80:80'], configs: ['rules'] },
      red: { image: 'red' },
      black: { image: 'black' },
    },
    configs: { rules: { content } },
  });

  it('take the settings of a proxy, and nothing else from its file', () => {
    const input = behind(
      'haproxy',
      `backend b\n option httpchk GET /${SECRET}\n server x red:80 check inter 700\n server y black:80 check inter 700\n # server z old:80`,
    );
    expect(graphOf(input)).toEqual(['edge → red', 'red ×2']);
    expect(servicesOf(input).edge).toMatchObject({
      product: 'haproxy',
      settings: { inter: 700, 'option httpchk': true },
    });
    expect(draft(input).text).not.toContain(SECRET);
  });

  it('fall back to their defaults, with a warning, if a value is wrong', () => {
    const { text, warnings } = draft(
      behind('nginx', `server { proxy_read_timeout ${SECRET}; location / { proxy_pass http://red; } }`),
    );
    expect(text).not.toContain(SECRET);
    expect(warnings).toContainEqual(expect.stringContaining('defaults of nginx'));
  });

  it('connect Patroni with its etcd', () => {
    const member = { image: 'own/ha', environment: { PATRONI_SCOPE: 'shop', PATRONI_ETCD3_HOSTS: 'kv:2379' } };
    const input = {
      services: {
        web: web({ depends_on: ['pg1'] }),
        pg1: member,
        pg2: member,
        kv: { image: 'etcd', command: 'etcd --election-timeout 2500' },
      },
    };
    expect(graphOf(input)).toEqual(['kv', 'pg ×2', 'web → pg']);
    expect(servicesOf(input)).toMatchObject({
      pg: { product: 'patroni', configuration: 'kv' },
      kv: { settings: { 'election-timeout': 2500 } },
    });
  });
});

describe('Kubernetes extensions', () => {
  const front = (variables: Record<string, string>, container: object = {}): object[] => [
    workload('web', { ...env(variables), ...container }),
    service('web', { type: 'LoadBalancer' }),
  ];

  it('give the clusters of operators, and a consumer that KEDA scales', () => {
    const pool = {
      ...object('KafkaNodePool', 'p', { replicas: 3, roles: ['broker'] }),
      metadata: { name: 'p', labels: { 'strimzi.io/cluster': 'bus' } },
    };
    const trigger = {
      type: 'kafka',
      metadata: { bootstrapServers: 'bus-kafka-bootstrap.default:9092', lagThreshold: '40' },
    };
    const input = [
      ...front({ BROKERS: 'bus-kafka-bootstrap:9092' }, { envFrom: [{ secretRef: { name: 'main-app' } }] }),
      object('Cluster', 'main', { instances: 3, postgresql: { synchronous: { number: 1 } } }, 'postgresql.cnpg.io/v1'),
      ...[
        object('Kafka', 'bus', {}, 'kafka.strimzi.io/v1'),
        pool,
        workload('mailer', env({ DB_HOST: 'main-rw' }), { replicas: 0 }),
      ],
      object('ScaledObject', 's', { scaleTargetRef: { name: 'mailer' }, maxReplicaCount: 5, triggers: [trigger] }),
    ];
    expect(graphOf(input)).toEqual(['bus ×3', 'mailer ← bus → main', 'main ×3', 'web → bus main']);
    expect(servicesOf(input)).toMatchObject({
      main: { options: { acknowledge: 'semi-synchronous', replicas: 1 } },
      mailer: { autoscaler: { 'queue-length': { target: 40 } }, scaling: { min: 0, max: 5 } },
    });
  });

  it("give Istio's policies, a canary, and a probe that outlasts its period", () => {
    const steps = [{ setWeight: 10 }, { pause: { duration: '2m' } }, { setWeight: 50 }, { pause: { duration: 30 } }];
    const retries = { attempts: 2, perTryTimeout: '0.25s', retryOn: 'connect-failure,503' };
    const input = [
      ...front({ API_URL: 'http://api' }),
      ...[
        workload('api', { readinessProbe: { periodSeconds: 2, timeoutSeconds: 7 } }, { replicas: 0 }),
        service('api'),
      ],
      object('Rollout', 'api', { replicas: 4, workloadRef: { name: 'api' }, strategy: { canary: { steps } } }),
      object('VirtualService', 'v', {
        hosts: ['api'],
        http: [{ route: [{ destination: { host: 'api' } }], timeout: '1s', retries }],
      }),
      object('DestinationRule', 'd', {
        host: 'api.default.svc.cluster.local',
        trafficPolicy: { outlierDetection: { consecutive5xxErrors: 3, maxEjectionPercent: 50 } },
      }),
    ];
    expect(graphOf(input)).toEqual(['api ×4', 'web → api']);
    expect(servicesOf(input)).toMatchObject({
      web: { calls: [{ timeout: '1s', attemptTimeout: '250ms', retry: { attempts: 3, on: ['refused', 'overload'] } }] },
      api: {
        healthChecks: { every: '7s', timeout: '7s' },
        outlierEjection: { consecutiveFailures: 3, maxShare: '50%' },
        releases: [
          {
            strategy: {
              canary: {
                steps: [
                  { share: '10%', for: '120s' },
                  { share: '50%', for: '30s' },
                ],
              },
            },
          },
        ],
      },
    });
  });

  it('name what may run pods and is left out', () => {
    const input = [...front({ DB_HOST: 'mine' }), object('MyDatabase', 'mine', { replicas: 3 }, 'example.com/v1')];
    expect(draft(input).warnings).toEqual([
      expect.stringContaining('db-external'),
      expect.stringContaining('MyDatabase (1): mine'),
    ]);
  });
});

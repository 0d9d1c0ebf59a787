/** What well-known container images run, and how a scenario models it. */

export interface Software {
  readonly name: string;
  /** A `tool` is usually not on the path of users' requests. `external`: it runs outside the system. */
  readonly role: 'store' | 'broker' | 'cache' | 'proxy' | 'tool' | 'external';
  /** The keys of a `replicated-store`. */
  readonly model?: Readonly<Record<string, string>>;
  /** The name in the registry of products. */
  readonly product?: string;
  /** Its instances usually form one cluster, which fails over by itself. */
  readonly isClustered?: boolean;
  /** A provider runs it, so its size is a guess, and upgrades of the cluster do not drain it. */
  readonly isManaged?: boolean;
  /** It keeps its data in memory, so no cache stands in front of it. */
  readonly isInMemory?: boolean;
  /** Only the address in a variable speaks for it, which may as well be a link for users. */
  readonly isUnconfirmed?: boolean;
  /** Users reach it through a connection that it opens itself, so it needs no published port. */
  readonly isTunnel?: boolean;
}

/** `names` has the usual name first, and then other names of its images. */
const family = (names: string, traits: Omit<Software, 'name'>): [string, Software][] =>
  names.split('|').map((name, _, [first]) => [name, { name: first, ...traits }]);
const families = (list: string, traits: Omit<Software, 'name'>) =>
  list.split(/\s+/).flatMap((names) => family(names, traits));

const ASYNCHRONOUS = { replication: 'primary-backup', options: '{acknowledge: asynchronous}' };

/** A database of which only the name is known. */
export const SOME_DATABASE: Software = { name: 'a database', role: 'store', model: ASYNCHRONOUS };

export const INGRESS_CONTROLLER: Software = { name: 'an ingress controller', role: 'proxy' };

export const PATRONI: Software = { name: 'postgres', role: 'store', isClustered: true, product: 'patroni' };

const SOFTWARE = new Map<string, Software>([
  ['patroni', PATRONI],
  ['spilo', PATRONI],
  ...families(
    `postgres|postgresql|postgis|timescaledb|pgvector|pgvecto-rs|pgautoupgrade|pg mysql|mariadb|percona|percona-xtradb
    mssql|sqlserver|azure-sql-edge clickhouse influxdb neo4j couchdb solr meilisearch qdrant weaviate`,
    { role: 'store', model: ASYNCHRONOUS },
  ),
  ...families('elasticsearch opensearch', {
    role: 'store',
    isClustered: true,
    model: { replication: 'primary-backup' },
  }),
  ...families('consul zookeeper cockroach|cockroachdb minio', {
    role: 'store',
    isClustered: true,
    model: { consensus: 'raft' },
  }),
  ...family('redis|valkey|keydb|dragonfly|redismod|sentinel', { role: 'store', model: ASYNCHRONOUS, isInMemory: true }),
  ...family('mongo|mongodb', { role: 'store', model: { consensus: 'raft' } }),
  ...family('etcd', { role: 'store', isClustered: true, product: 'etcd' }),
  ...family('cassandra|scylla', { role: 'store', isClustered: true, model: { replication: 'quorum' } }),
  ...families('kafka redpanda rabbitmq nats|nats-streaming activemq|artemis pulsar mosquitto emqx nsq beanstalkd', {
    role: 'broker',
    isClustered: true,
  }),
  ...family('memcached', { role: 'cache' }),
  ...family('nginx|openresty|nginx-proxy', { role: 'proxy', product: 'nginx' }),
  ...family('haproxy', { role: 'proxy', product: 'haproxy' }),
  ...families('traefik envoy caddy|caddy-docker-proxy kong varnish apisix pgbouncer pgpool pgcat proxysql maxscale', {
    role: 'proxy',
  }),
  ...families('cloudflared ngrok', { role: 'proxy', isTunnel: true }),
  ...families(
    `prometheus pushgateway grafana alertmanager loki tempo promtail alloy jaeger|all-in-one zipkin kibana logstash filebeat metricbeat
    fluentd fluent-bit vector telegraf statsd cadvisor opentelemetry-collector|otel-collector|otelcol|otel-lgtm seq kiali dozzle
    adminer pgadmin|pgadmin4 phpmyadmin redisinsight kafdrop akhq flower portainer swagger-ui mailhog mailpit mailcatcher maildev
    watchtower watchdog ofelia autoheal certbot acme-companion docker-socket-proxy flagd eureka nacos locust k6 jmeter gatling`,
    { role: 'tool' },
  ),
]);

/** Words around a product's name that leave it the same product. */
const EDITION =
  /^(cp|bitnami|docker|eclipse|apache|server|alpine|ubuntu|debian|ha|cluster|community|ce|oss|enterprise|stack|contrib|classic|unprivileged|repmgr|galera|sharded|sentinel|custom|local|image|v?\d+)$/;
/** Words that make it a tool for that product. */
const ACCESSORY = /^(ui|gui|admin|commander|express|insight|manager|console|dashboards?|backups?|operator|cli)$/;

/** The last part of the repository: `docker.io/bitnami/redis:7@sha256:…` is `redis`. */
export const repositoryOf = (image: string | undefined): string =>
  image?.split('@')[0].split('/').at(-1)?.split(':')[0].toLowerCase() ?? '';

/** Undefined for an application, and for one that only has a product in its name, such as `kafka-consumer`. */
export function softwareOf(image: string | undefined): Software | undefined {
  const name = repositoryOf(image);
  const words = name.split(/[-_]/);
  if (words.at(-1) === 'exporter' && words.length > 1) return { name: 'a metrics exporter', role: 'tool' };
  if (/(^|\/)mssql\/server\b/.test(image ?? '')) return SOFTWARE.get('mssql');
  if (/(^|\/)minio\/mc(:|@|$)/.test(image ?? '')) return { name: 'a task that runs once', role: 'tool' };
  if (/\b(jaegertracing|datadog|newrelic)\//.test(image ?? '')) return { name: 'telemetry', role: 'tool' };
  const own = words.filter((word) => !EDITION.test(word));
  const known = SOFTWARE.get(name) ?? SOFTWARE.get(own.join('-'));
  if (known !== undefined || !SOFTWARE.has(own[0]) || !own.some((word) => ACCESSORY.test(word))) return known;
  return { name: `a tool for ${SOFTWARE.get(own[0])?.name}`, role: 'tool' };
}

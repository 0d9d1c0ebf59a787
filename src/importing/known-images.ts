/** What well-known container images run, and how a scenario models it. */

export type Software =
  /** `model`: the keys of a `replicated-store`. */
  | { readonly name: string; readonly role: 'store'; readonly model: Readonly<Record<string, string>> }
  /** A `tool` is not on the path of users' requests. */
  | { readonly name: string; readonly role: 'proxy' | 'cache' | 'tool' };

const stores = (names: string, model: Readonly<Record<string, string>>): Software[] =>
  names.split(' ').map((name) => ({ name, role: 'store', model }));
const others = (role: 'proxy' | 'cache' | 'tool', names: string): Software[] =>
  names.split(' ').map((name) => ({ name, role }));

const SOFTWARE = new Map(
  [
    ...stores(
      'postgres postgresql postgis timescaledb pgvector spilo mysql mysql-server mariadb redis redis-stack valkey',
      {
        replication: 'primary-backup',
        options: '{acknowledge: asynchronous}',
      },
    ),
    ...stores('kafka cp-kafka elasticsearch opensearch', { replication: 'primary-backup' }),
    ...stores('etcd consul zookeeper cp-zookeeper cockroach mongo mongodb rabbitmq', { consensus: 'raft' }),
    ...stores('cassandra scylla', { replication: 'quorum' }),
    ...others('cache', 'memcached'),
    ...others('proxy', 'nginx nginx-unprivileged openresty haproxy traefik envoy caddy kong varnish pgbouncer'),
    ...others(
      'tool',
      'prometheus grafana alertmanager loki promtail jaeger all-in-one zipkin kibana fluentd fluent-bit cadvisor adminer ' +
        'pgadmin4 phpmyadmin mongo-express mailhog mailpit watchtower certbot opentelemetry-collector ' +
        'opentelemetry-collector-contrib',
    ),
  ].map((software) => [software.name, software]),
);

/** By the last part of the repository: `docker.io/bitnami/redis:7@sha256:…` is `redis`. */
export function softwareOf(image: string | undefined): Software | undefined {
  const name = image?.split('@')[0].split('/').at(-1)?.split(':')[0].toLowerCase() ?? '';
  return name.endsWith('-exporter') ? { name: 'a metrics exporter', role: 'tool' } : SOFTWARE.get(name);
}

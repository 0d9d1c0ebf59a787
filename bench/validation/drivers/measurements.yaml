# Measurements of real systems through their usual drivers. measurements.ts describes the keys of a row.
#
# Machine: Linux 7.3, Node 20.20 and two busy cores, which add about 3 ms to each latency. Every host is a network namespace on a bridge, with
# static neighbours as behind a router. wirefilter adds the delays. A row is one trial, unless its section says otherwise. No command here
# repeats the trials.
#
# Faults: crash drops all packets of the host and kills its processes. kill is SIGKILL, stop is SIGTERM, and pause is SIGSTOP. isolate drops only
# the packets between members. Latencies are those of successful requests.

# etcd 3.4.23 with pre-vote and without fsync, and values of 1 kB. The leader starts at db-1, in zone a. The driver is clientv3 3.4.23 on
# grpc-go 1.33.3, with all members as its endpoints. Its callers have a timeout of 5 s:
#   plain      one call
#   retrying   three attempts within the timeout
#   attempt1s  the same, with 1 s for each but the last
#   reads      one linearizable read
#   local      only the member in its zone as its endpoint
#   keepalive  keep-alive of 10 s and 3 s, WithRequireLeader, and three attempts
# `otherClients` has the failed requests of further callers in the same trial. etcd-failover is the mean time without a write in 16 trials.
- id: etcd-latency/a-local-write
  metric: write latency
  real: 43.5
  blind: 42.5
  scenario: etcd-three-regions
  set: { runs: 1, clients.users.from: zone a }
  stated: { services.db.settings.endpoints: local }
- id: etcd-latency/b-local-write
  metric: write latency
  real: 85.8
  blind: 82.1
  scenario: etcd-three-regions
  set: { runs: 1 }
  stated: { services.db.settings.endpoints: local }
- id: etcd-latency/b-local-read
  metric: read latency
  real: 117
  blind: 87.3
  scenario: etcd-three-regions
  set: { runs: 1, clients.users.mix: { read: 100% } }
  stated: { services.db.settings.endpoints: local }
- id: etcd-latency/b-all-read
  metric: read latency
  real: 142
  blind: 87.3
  scenario: etcd-three-regions
  set: { runs: 1, clients.users.mix: { read: 100% } }
- id: etcd-far-follower/b-all-write
  metric: write latency
  real: 402
  blind: 81.7
  scenario: etcd-three-regions
  set: { runs: 1, topology.links.round-trips: { ra: { rb: 40ms, rc: 480ms }, rb: { rc: 480ms } } }
- id: etcd-far-follower/b-local-write
  metric: write latency
  real: 86.5
  blind: 81.7
  scenario: etcd-three-regions
  set: { runs: 1, topology.links.round-trips: { ra: { rb: 40ms, rc: 480ms }, rb: { rc: 480ms } } }
  stated: { services.db.settings.endpoints: local }
- id: etcd-failover
  metric: failover
  real: 1.65
  blind: 1.72
  scenario: etcd-three-regions
  set:
    duration: 10s
    runs: 30
    clients.users.arrivals.poisson: 20/s
    clients.users.retry: none
    clients.users.timeout: 1s
    faults: [{ kill: db-1, at: 3s, for: 5s }]
    warmup: 5s
- id: etcd-crash-leader/retrying
  metric: failed
  real: 15.3
  blind: 0.743
  scenario: etcd-three-regions
  set: { faults: [{ crash: db-1, at: 10s, for: 30s }] }
  otherClients: { plain: 16.8, reads: 14.8, local: 1.68, keepalive: 0.833 }
- id: etcd-crash-follower/retrying
  metric: failed
  real: 18.5
  blind: 0
  scenario: etcd-three-regions
  set: { faults: [{ crash: db-3, at: 10s, for: 30s }] }
  otherClients: { plain: 19.9, reads: 18.2, local: 0, keepalive: 0 }
- id: etcd-kill-leader/retrying
  metric: failed
  real: 2.63
  blind: 3.56
  scenario: etcd-three-regions
  set: { faults: [{ kill: db-1, at: 10s, for: 30s }] }
  otherClients: { plain: 2.19, reads: 0, local: 2.85, keepalive: 2.88 }
- id: etcd-stop-leader/retrying
  metric: failed
  real: 0
  blind: 0.102
  scenario: etcd-three-regions
  set: { faults: [{ stop: db-1, at: 10s, for: 30s }] }
  otherClients: { plain: 0, reads: 0, local: 0, keepalive: 0 }
- id: etcd-cut-follower/retrying
  metric: failed
  real: 15.4
  blind: 0
  scenario: etcd-three-regions
  set: { faults: [{ isolate: db-3, clients: false, at: 10s, for: 30s }] }
  otherClients: { plain: 16.5, reads: 15.7, local: 0, keepalive: 2.64 }
- id: etcd-lan-crash-follower/retrying
  metric: failed
  real: 26.8
  blind: 0
  scenario: etcd-one-zone
  otherClients: { plain: 28.1, reads: 25.9, local: 0, keepalive: 0 }
- id: etcd-lan-kill-leader/retrying
  metric: failed
  real: 2.46
  blind: 2.39
  scenario: etcd-one-zone
  set: { faults: [{ kill: db-1, at: 10s, for: 30s }] }
  otherClients: { plain: 2.09, local: 3.23, keepalive: 1.9 }
- id: etcd-lan-pause-follower/retrying
  metric: failed
  real: 16.2
  blind: 0
  scenario: etcd-one-zone
  set: { faults: [{ pause: db-3, at: 10s, for: 30s }] }
  otherClients: { plain: 14.4, reads: 13.3, local: 0, keepalive: 4.29 }
- id: etcd-add-member/plain
  metric: failed
  real: 0
  blind: 0
  scenario: etcd-three-regions
  set:
    services.db.operations: [{ at: 0s, transfer-leadership: db-1 }, { at: 10s, add-voter: db-4 }]
    services.db.spares: 1
    clients.users.retry: none
  otherClients: { reads: 0, local: 0, keepalive: 0 }
- id: etcd-lan-kill-leader/reads
  metric: failed
  real: 0
  blind: 2.61
  scenario: etcd-one-zone
  set: { clients.users.mix: { read: 100% }, clients.users.retry: none, faults: [{ kill: db-1, at: 10s, for: 30s }] }
- id: etcd-crash-follower/attempt1s
  metric: failed
  real: 1.89
  blind: 0
  scenario: etcd-three-regions
  set: { clients.users.attemptTimeout: 1s, faults: [{ crash: db-3, at: 10s, for: 30s }] }
- id: etcd-kill-leader/attempt1s
  metric: failed
  real: 0
  blind: 3.56
  scenario: etcd-three-regions
  set: { clients.users.attemptTimeout: 1s, faults: [{ kill: db-1, at: 10s, for: 30s }] }
- id: etcd-ten-minute-crash
  metric: failed
  real: 33
  blind: 0
  scenario: etcd-one-zone
  set:
    duration: 610s
    runs: 1
    clients.users.arrivals.poisson: 2/s
    clients.users.retry: none
    faults: [{ crash: db-3, at: 10s }]

# Node.js servers whose work is a sleep, with an unlimited queue. In the event-loop row, the work blocks the event loop. nginx 1.22.1 and
# HAProxy 2.6.12. The client is http.Agent with keepAlive. Retries are a plain loop with a jittered backoff of 100 and 200 ms, and no budget.
- id: burst-direct
  metric: failed
  real: 49.7
  blind: 52.5
  scenario: burst
- id: burst-nginx-retries
  metric: failed
  real: 92.9
  blind: 79.4
  scenario: burst-behind-proxy
  set:
    duration: 150s
    services.lb.product: nginx
    services.lb.settings: conf/burst-nginx-retries.conf
    clients.users.timeout: 3.3s
    clients.users.attemptTimeout: 1s
    clients.users.retry: { attempts: 3, limitLast: true }
  stated: { clients.users.retry.budget: unlimited }
- id: long-burst-one-server
  metric: failed
  real: 87.3
  blind: 63.3
  scenario: burst
  set:
    duration: 170s
    services.web.instances: 1
    services.web.concurrency: 8
    clients.users.arrivals.schedule: [{ rate: 20/s }, { at: 10s, for: 15s, rate: 200/s }]
  stated: { services.web.queue.limit: none }
- id: burst-haproxy-maxconn
  metric: failed
  real: 40.9
  blind: 52.5
  scenario: burst-behind-proxy
- id: burst-haproxy-abortonclose
  metric: failed
  real: 40
  blind: 52.5
  scenario: burst-behind-proxy
  set: { services.lb.settings: conf/burst-haproxy-abortonclose.conf }
  stated: { services.web.dropExpired: true }
- id: burst-haproxy-checks-event-loop
  metric: failed
  real: 49
  blind: 80.7
  scenario: blocked-event-loop
  stated: { services.lb.healthChecks.queued: true }
- id: burst-retries-larger
  metric: failed
  real: 88.1
  blind: 33
  scenario: burst
  set:
    duration: 100s
    services.web.waitTime: 0.1s
    services.web.concurrency: 6
    clients.users.arrivals.schedule: [{ rate: 60/s }, { at: 10s, for: 5s, rate: 240/s }]
    clients.users.timeout: 3.3s
    clients.users.attemptTimeout: 1s
    clients.users.retry: { attempts: 3, limitLast: true }
  stated: { clients.users.retry.budget: unlimited }
- id: steady-overload-nginx
  metric: failed
  real: 48.5
  blind: 39.9
  scenario: burst-behind-proxy
  set:
    services.lb.product: nginx
    services.lb.settings: conf/steady-overload-nginx.conf
    clients.users.arrivals.schedule: [{ rate: 20/s }, { at: 10s, for: 40s, rate: 48/s }]
    clients.users.timeout: 5s
- id: slow-dependency
  metric: failed
  real: 0
  blind: 33.3
  scenario: slow-dependency
  stated: { services.web.concurrency: 1000 }

# grpc-go 1.33.3 without retries or wait-for-ready: round_robin over a fixed list, or pick_first, with 20 channels to the only server or
# 12 through HAProxy 2.6.12 in TCP mode. A discovery delay of 1 h states a fixed list.
- id: grpc-round-robin-crash
  metric: failed
  real: 27.7
  blind: 17.5
  scenario: grpc
  stated: { services.web.balancers.discovery: 1h }
- id: grpc-round-robin-kill
  metric: failed
  real: 0
  blind: 17.5
  scenario: grpc
  set: { faults: [{ kill: web-2, at: 10s, for: 30s }] }
  stated: { services.web.balancers.discovery: 1h }
- id: grpc-only-server-returns
  metric: failed
  real: 69.8
  blind: 51.7
  scenario: grpc
  set: { duration: 100s, services.web.instances: 1, faults: [{ kill: web-1, at: 10s, for: 50s }] }
  stated: { services.web.balancers.discovery: 1h }
- id: grpc-l4-crash/plain
  metric: failed
  real: 31.3
  blind: 11.6
  scenario: grpc-behind-proxy
  set: { duration: 150s, faults: [{ crash: web-2, at: 10s, for: 120s }] }
  stated: { services.web.balancers.discovery: 1h }
- id: grpc-l4-kill
  metric: imbalance
  real: 1.43
  blind: 1.4
  scenario: grpc-behind-proxy
  set: { duration: 70s, faults: [{ kill: web-2, at: 10s, for: 20s }] }
  stated: { services.web.balancers.discovery: 1h }
- id: grpc-l4-scale-out
  metric: imbalance
  real: 1.34
  blind: 1.33
  scenario: grpc-behind-proxy
  set: { services.web.spares: 1, services.web.operations: [{ at: 10s, scale: 4 }] }

# PostgreSQL 15.18 without fsync, and node-postgres 8.23.1. A script promotes the standby and moves the name. queryTimeout: query_timeout
# of 5 s. bothTimeouts: also connectionTimeoutMillis of 5 s.
# Redis 7.0.15 with a Sentinel on each machine, a quorum of 2 and random start times, and ioredis 6.2.0. The sentinel rows are means of 20
# trials. In 0, 4 and 2 of them the vote was split. Such a trial counts as 366 s, which one separate trial measured.
- id: pg-pool-crash/queryTimeout
  metric: failed
  real: 72.3
  blind: 2.94
  scenario: postgres-pool
- id: pg-pool-crash/bothTimeouts
  metric: failed
  real: 2.77
  blind: 2.94
  scenario: postgres-pool
  set:
    services.app.calls:
      [{ target: db, write: true, maxConnections: 10, dns: { ttl: 1ms, delay: 0s }, connectTimeout: 5s }]
- id: pg-pool-kill/queryTimeout
  metric: failed
  real: 15.2
  blind: 15.7
  scenario: postgres-pool
  set: { duration: 60s, faults: [{ kill: leader of db, at: 10s }] }
- id: pg-sync-standby-crash/users
  metric: failed
  real: 64.2
  blind: 0.768
  scenario: postgres-synchronous
  set:
    services.db.options: { acknowledge: synchronous }
    clients.users: { target: db, retry: none, from: zone a, arrivals: { poisson: 10/s }, mix: { write: 100% } }
    faults: [{ crash: a follower of db, at: 10s, for: 30s }]
  stated: { services.db.options.minBackups: 1 }
- id: redis-crash/defaults
  metric: failed
  real: 82.3
  blind: 12.4
  scenario: redis-three-regions
  stated: { clients.users.sharedConnection: {} }
- id: pg-sync/stale
  metric: stale reads
  real: 0
  blind: 1.92
  scenario: postgres-synchronous
- id: pg-sync/write
  metric: write latency
  real: 76.1
  blind: 61.9
  scenario: postgres-synchronous
- id: redis-crash/lost
  metric: lost writes
  real: 0
  blind: 0
  scenario: redis-three-regions
  stated: { clients.users.sharedConnection: {} }
- id: sentinel-crash-lan
  metric: failover
  real: 6.9
  blind: 7.01
  scenario: redis-one-zone
- id: sentinel-kill-40ms
  metric: failover
  real: 78
  blind: 6.46
  scenario: redis-three-regions
  set: { duration: 30s, runs: 20, faults: [{ kill: leader of db, at: 10s }], warmup: 5s }
  stated: { duration: 7min }
- id: sentinel-crash-40ms
  metric: failover
  real: 42.8
  blind: 7.19
  scenario: redis-three-regions
  set: { duration: 30s, runs: 20, warmup: 5s }
  stated: { duration: 7min }

# RabbitMQ 4.2.5 on one node, with a quorum queue, a prefetch of 100 and a heartbeat of 60 s, and amqplib.
- id: rabbit/kill
  metric: longest wait
  real: 0.263
  blind: 0.165
  scenario: rabbitmq
  stated: { services.jobs.sessionTimeout: 150s }
- id: rabbit/crash
  metric: longest wait
  real: 169
  blind: 45.2
  scenario: rabbitmq
  set: { faults: [{ crash: worker-2, at: 10s }] }
  stated: { services.jobs.sessionTimeout: 150s }

# kube-apiserver and kube-controller-manager 1.34.3. Only the controller is real: a script stands in for kubelets and metrics-server. There
# is always room for a pod, demand is a fluid, and reports come every 15 s, 10 s late. The metric is the unserved share of the demand.
- id: hpa/step
  metric: failed
  real: 5.16
  blind: 24.6
  scenario: autoscaler
  stated: { services.web.scaling.pools: [{ name: pods, nodes: nodes of web, provisioning: 0s }] }
- id: hpa/ramp
  metric: failed
  real: 0
  blind: 4.21
  scenario: autoscaler
  set:
    services.web.startUp.readiness: 20s
    clients.users.arrivals.schedule: [{ rate: 50/s }, { at: 60s, over: 420s, rate: 250/s }]
  stated: { services.web.scaling.pools: [{ name: pods, nodes: nodes of web, provisioning: 0s }] }

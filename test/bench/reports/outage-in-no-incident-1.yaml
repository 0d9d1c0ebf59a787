name: anything
duration: 120s
warmup: 20s
runs: 1
seed: 803790
topology:
  regions: { eu: { zones: { a: { nodes: 4 }, b: { nodes: 3 } } }, us: { zones: { c: { nodes: 3 } } } }
  node: { disk: { bandwidth: 50MB/s } }
  links: { same-zone: { bandwidth: 10MB/s }, cross-zone: { bandwidth: 1MB/s }, cross-region: { bandwidth: 10MB/s } }
services:
  db:
    {
      kind: replicated-store,
      instances: 2,
      zones: [a, b, c],
      consensus: raft,
      options:
        {
          preVote: false,
          checkQuorum: true,
          handoverOnStop: true,
          leaderPreference: none,
          heartbeatInterval: 300ms,
          leaderPreferenceDelay: 3s,
          snapshotEvery: 50,
          snapshotKeep: 10,
        },
    }
  ledger:
    {
      kind: sharded-store,
      nodes: [n1, n5, n8, n2, n6, n9],
      ranges: 1,
      consensus: multi-paxos,
      options: { readMode: log, snapshotEvery: 20, snapshotKeep: 5 },
      partitioning: hash,
      placement: { by-count: {} },
      replicas: 1,
      driver: { interval: 5s, lostAfter: 15s, moves: 1 },
      operations: [{ at: 39s, drain: n1 }],
    }
  api:
    {
      kind: pool,
      nodes: [n3],
      serviceTime: { lognormal: { median: 3ms, p99: 30ms } },
      price: 1,
      requestSize: 200B,
      responseSize: 20kB,
      calls:
        [
          {
            target: db,
            write: true,
            retry: { attempts: 3, within: 3s },
            proxy: { healthChecks: { every: 1s, unhealthyAfter: 2, healthyAfter: 2, failWhenRefused: true } },
          },
        ],
      balancers: { instances: 2, poll: 1s, propagation: 100ms },
      healthChecks: { every: 3s, closeConnections: true, calls: [{ target: db }] },
      admission: { expected-wait: { wait: 1ms } },
    }
  lb: { kind: load-balancer, instances: 1, zones: [a, b, c], target: api, failover: 3s }
  keeper:
    {
      kind: replicated-store,
      nodes: [n1, n5, n8],
      consensus: multi-paxos,
      options:
        {
          preVote: false,
          checkQuorum: true,
          leaderPreference: nearest,
          heartbeatInterval: 300ms,
          leaderPreferenceDelay: 3s,
          snapshotEvery: 50,
          snapshotKeep: 10,
        },
      stateMachine: lock-service,
    }
  workers:
    {
      kind: worker-group,
      nodes: [n1, n5, n8],
      store: keeper,
      election: { client-go: { releaseOnCancel: false } },
      writeEvery: 1s,
    }
  farm: { kind: batch, nodes: [n1, n5, n8], scheduler: { best-fit: { backfill: reserve } }, speculation: {} }
  proxy:
    {
      kind: load-balancer,
      nodes: [n4, n7, n10],
      target: db,
      failover: 3s,
      product: haproxy,
      settings: { inter: 1s, on-marked-down: shutdown-sessions },
    }
  neighbour: { kind: pool, nodes: [n1, n5, n8], serviceTime: 1ms }
clients:
  probes: { kind: probe, target: lb, every: 4s, timeout: 5s, persistentConnections: { count: 1, lifetime: 10s } }
  db-users:
    {
      target: db,
      timeout: 5s,
      arrivals: { poisson: 20/s },
      mix: { read: 50%, write: 50% },
      keys: { zipf: 0.99, count: 100 },
    }
  lb-users:
    {
      target: lb,
      timeout: 5s,
      arrivals: { timestamps: times.csv },
      keys: { uniform: 1000 },
      priorities: { "0": 50%, "1": 50% },
      persistentConnections: { count: 1, lifetime: 10s },
    }
  keeper-users:
    {
      target: keeper,
      timeout: 50ms,
      arrivals: { timestamps: times.csv },
      mix: { write: 100% },
      keys: { hot-set: { count: 100, hot: 10, share: 80% } },
    }
  proxy-users: { target: proxy, arrivals: { poisson: 2/s }, timeout: 5s }
  neighbour-users: { target: neighbour, arrivals: { poisson: 1/s } }
jobs:
  job1:
    {
      target: farm,
      arrivals: { constant: 4/min },
      runtime: 5s,
      tasks: 1..4,
      cores: 2,
      priority: 0,
      straggler: { chance: 10%, factor: 4 },
    }
alerts:
  failing: { expr: errors > 10%, window: 1min }
  burning: { burnRate: 14.4, longWindow: 10min, shortWindow: 1min }
  silent: { expr: up == 0, for: 15s, severity: ticket }
backups:
  db:
    {
      size: 10MB,
      dailyChange: 100%,
      full: 40s,
      retention: 5min,
      restore: { decide: 1s, replay: 100kB/s, online: false },
    }
  ledger:
    {
      size: 200MB,
      full: 40s,
      incremental: 10s,
      retention: 5min,
      restore: { decide: 1s, replay: 100kB/s, online: true },
    }
  keeper:
    {
      size: 10MB,
      full: 40s,
      incremental: 10s,
      retention: 5min,
      restore: { decide: 1s, replay: 100kB/s, online: false },
    }
controlPlane: swarm
verify:
  logs: true
  linearizability: true
faults:
  - { rolling-restart: nodes of farm, down: 2s, gap: 3s, every: { exponential: 40s }, for: 5s }
  - { clock-rush: zone a, by: 20s, at: 43s }
  - { heal: all, at: 58s }
  - { replay: [n1, n2], at: 49s, for: 1ms }
  - { stop: n1, at: 19s, for: 15s }
  - { stop: n1, at: 23s, for: 2s }

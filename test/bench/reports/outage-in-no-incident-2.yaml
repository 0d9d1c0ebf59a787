name: anything
duration: 120s
warmup: 20s
runs: 1
seed: 671281
topology:
  regions: { eu: { zones: { a: { nodes: 4 }, b: { nodes: 3 } } }, us: { zones: { c: { nodes: 1 } } } }
services:
  db:
    {
      kind: replicated-store,
      consensus: raft-2,
      options: { leaderPreference: weight, heartbeatInterval: 300ms, leaderPreferenceDelay: 3s, leaderWeights: "3" },
      transport: datagram,
      voters: [n1],
      learners: [n2],
      spares: [n5],
      operations: [{ at: 22s, restart: n1 }],
    }
  api:
    {
      kind: pool,
      nodes: [n1],
      serviceTime: 300ms,
      queue: { discipline: { codel: {} }, limit: 3, timeout: { exponential: 1s } },
      startUp: { readiness: 4s, length: 10s, slowdown: 1, calls: [{ target: db, timeout: 1s }], backoff: 1s..4s },
      calls:
        [
          { target: db, write: true },
          {
            target: db,
            write: true,
            share: 50%,
            parallel: true,
            proxy: { healthChecks: { every: 1s, unhealthyAfter: 2, healthyAfter: 2, failWhenRefused: true } },
            sharedConnection: { timeout: 5s },
          },
        ],
      healthChecks:
        { every: 2s, countFrom: end, failWhenRefused: true, everyInTransition: 1s, calls: [{ target: db }] },
      initial: 1,
      concurrency: 2,
      shedding: { expectedWait: 200ms },
      drain: 1s,
    }
  members: { kind: membership, nodes: [n3, n6, n8, n4, n7], detector: { fixed-timeout: {} } }
  neighbour: { kind: pool, nodes: [n1], serviceTime: 1ms }
clients:
  probes: { kind: probe, target: api, every: 3s, timeout: 5s }
  api-users:
    {
      target: api,
      timeout: 5s,
      arrivals: { diurnal: { low: 1/s, high: 3/s, period: 2min, peak: 30s } },
      keys: { uniform: 1000 },
      attemptTimeout: 2s,
      persistentConnections: { count: 1 },
    }
  neighbour-users: { target: neighbour, arrivals: { poisson: 1/s } }
repair: automatic
controlPlane: nomad
verify:
  logs: true
  linearizability: true
faults:
  - { clock-jump: a random node of api, by: -2s, every: { exponential: 40s } }
  - { stop: n1, at: 5s, for: 15s }
  - { isolate: n1, at: 13s, for: 2s }

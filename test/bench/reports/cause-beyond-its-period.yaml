name: faults
duration: 180s
warmup: 20s
runs: 1
seed: 236945
topology:
  regions: { eu: { zones: { a: { nodes: 4 }, b: { nodes: 3 } } }, us: { zones: { c: { nodes: 2 } } } }
  links: { same-zone: { bandwidth: 50MB/s }, cross-zone: { bandwidth: 50MB/s }, cross-region: { bandwidth: 200MB/s } }
services:
  db:
    {
      kind: replicated-store,
      instances: 3,
      zones: [a, b, c],
      node: { cores: 8, price: 0.75 },
      replication: epaxos,
      options: {},
      rateLimit: 1000/s,
      maxConnections: 10000,
    }
  api:
    {
      kind: pool,
      nodes: [n1, n5, n8, n2, n6],
      serviceTime: { lognormal: { median: 3ms, p99: 30ms } },
      startUp: { readiness: 2s, length: 10s, slowdown: 1 },
      calls:
        [
          {
            oneOf:
              [
                { target: db, write: false, circuitBreaker: { minimum: 5 } },
                { target: db, write: true, count: 2, waitFor: 2 },
              ],
            by: key,
            required: true,
          },
          { target: provider, required: false, timeout: 100ms, retry: { attempts: 2 }, fallback: provider },
        ],
      balancer: { smooth-weighted-round-robin: {} },
      balancers: { instances: 2, poll: 1s, propagation: 100ms },
      circuitBreaker: { minimum: 5 },
      autoscaler: { vertical: { minCores: 0.5 } },
      initial: 5,
      scaling: { min: 1, pools: [{ name: on-demand, nodes: [n1, n5, n8, n2, n6], provisioning: 10s }] },
      maxConnections: 10000,
    }
  farm: { kind: batch, nodes: [n3, n7, n9, n4], scheduler: { priority: { backfill: none } }, speculation: {} }
  provider:
    {
      kind: external,
      latency: { uniform: 1ms..20ms },
      availability: 80%,
      meanOutage: 10s,
      errors: 5%,
      outages: [{ at: 5s, for: 20s }],
      duringOutage: timeout,
      rateLimit: 1000/s,
      maxConnections: 10000,
    }
clients:
  probes: { kind: probe, target: api, every: 4s, timeout: 5s, maxConnections: 50, connectionTimeout: 1s }
  api-users:
    { target: api, timeout: 5s, from: zone b, arrivals: { constant: 2/s }, keys: { uniform: 1000 }, attemptTimeout: 2s }
jobs:
  job1:
    {
      target: farm,
      arrivals: { poisson: 4/min },
      runtime: { exponential: 5s },
      tasks: 1,
      cores: 2,
      priority: 0,
      user: lab,
      memory: 4GiB,
      maxFailures: 2,
      deadline: 20s,
    }
alerts:
  failing: { expr: errors > 10%, window: 1min }
  burning: { burnRate: 14.4, longWindow: 10min, shortWindow: 1min }
  slow: { expr: p99 > 3s, window: 1min }
monitoring:
  scrapeInterval: 5s
  evaluationInterval: 5s
  delay: 0s
  period: 1h
controlPlane: swarm
verify:
  logs: true
  linearizability: true
maintenance:
  kernel: { at: 18s, nodes: [db-1, db-2, db-3], takes: 2s, grace: 5s, bad: { chance: 50%, takes: 20s } }
faults:
  - { flap: nodes of farm, oneWay: false, at: [3s], for: 20s }
  - { crash: a random node of farm, at: [40s, 23s], for: 8s }
compression:
  db: { codec: zstd, ratio: 5, minSize: 0B }
  api: { codec: zlib }
  farm: { codec: lz4, minSize: 0B }

name: A site
duration: 1d
topology:
  zones: {a: {nodes: 6}, b: {nodes: 3}}
  nodes: {n6: {cores: 8, speed: 2}}
services:
  store: {kind: replicated-store, consensus: raft, nodes: zone b}
  cache: {kind: pool, nodes: zone b, serviceTime: 100us, queue: lifo}
  plain: {kind: pool, nodes: n1, serviceTime: 1ms}
  web:
    kind: pool
    nodes: [n3, n4, n6]
    initial: 2
    weights: [5, 1, 2.5]
    serviceTime: {exponential: 10ms}
    hiccup: {chance: 1%, time: 100ms}
    queue: {discipline: codel, limit: 100}
    shedding: {expectedWait: 200ms, exempt: 1}
    dropExpired: true
    startUp: {readiness: 5s, length: 30s, slowdown: 2}
    drain: 10s
    balancer: {power-of-d-choices: {d: 3, load: reported}}
    balancers: {instances: 10, poll: 1s, propagation: 50ms, discovery: 2s}
    healthChecks: {every: 5s, timeout: 1s}
    outlierEjection: {maxShare: 40%}
    circuitBreaker: {failures: 20%, maxInFlight: 1000}
    calls:
      - {target: cache, timeout: 20ms, hedge: {after: 5ms}, required: false}
      - {target: store, write: true, share: 20%, timeout: 200ms, retry: {attempts: 2}, parallel: true}
    autoscaler: {horizontal: {cpu: 60%}}
    scaling:
      min: 2
      max: 3
      metrics: {window: 30s}
      pools:
        - {name: spot, nodes: n6, price: 0.03, provisioning: {uniform: 30s..3min}}
        - {name: on-demand, nodes: n3..n4}
    releases: [{at: 1h, batch: 60%, pause: 30s}, {at: 2h, batch: 2}]
    requestSize: 400B
    responseSize: 20kB
clients:
  people:
    target: web
    arrivals: {diurnal: {low: 50/s, high: 400/s}}
    timeout: 1s
    retry: {attempts: 3, budget: 10%}
    attemptTimeout: 1s
    hedge: {after: 99.5%}
    priorities: {1: 10%, 0: 90%}
  probes: {kind: probe, target: web}
  workers: {target: plain, concurrency: 4}
faults:
  - {slow-cpu: n3, factor: 5, at: 2h, for: 10min}
  - {crash: each node of web, mtbf: {exponential: 30d}, repair: 5min}
expect:
  - latency.people.call.p99 < 300ms
  - pools.web.goodput > 50/s
  - pools.cache.utilization < 80%
  - pools.web.cost < 100

name: Five nines on five machines
description: >-
  Five replicas run in three zones. Machines crash, zones lose power, garbage collection pauses the leader, and the
  network partitions. How many nines does the store reach, and what causes its downtime?
duration: 1y
warmup: 30s
runs: 10
seed: 42

topology:
  regions: {eu: {zones: {a: {nodes: 2}, b: {nodes: 2}, c: {nodes: 1}}}}
  links:
    same-zone: {latency: {lognormal: {median: 250us, p99: 1ms}}}
    cross-zone: {latency: {lognormal: {median: 900us, p99: 3ms}}, loss: 0%}
  node: {cores: 4, disk: {fsync: {lognormal: {median: 1ms, p99: 10ms}}}, clock: {drift: 20ppm}}

services:
  store: {kind: replicated-store, consensus: raft, options: {electionTimeout: 1s..2s, heartbeatInterval: 100ms, preVote: true}}

clients:
  probes: {kind: probe, target: store, every: 1s, timeout: 1s, from: each zone}
  web:
    target: store
    arrivals: {poisson: 2/s}
    mix: {read: 90%, write: 10%}
    keys: {zipf: 0.99, count: 10000}
    timeout: 500ms
    retry: {attempts: 3, backoff: 50ms..1s, budget: 10%}

faults:
  - {crash: each node, mtbf: {exponential: 30d}, repair: {lognormal: {median: 5min, p99: 1h}}}
  - {pause: leader of store, every: {exponential: 10d}, for: 4s}
  - {partition: [zone a, rest], every: {exponential: 40d}, for: 90s}
  - {outage: each zone, mtbf: {exponential: 180d}, repair: {lognormal: {median: 10min, p99: 2h}}}

expect:
  - violations == 0
  - availability.time >= 99.998%

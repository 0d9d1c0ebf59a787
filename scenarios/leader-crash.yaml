name: A leader crashes, again and again
description: >-
  Five replicas run in one zone. Every two minutes the leader crashes, and it restarts 20 s later. How long is the
  store without a leader? The failover time is the shortest of four election timeouts, plus one round of voting.
duration: 20min
runs: 8
seed: 1

topology:
  nodes: 5

services:
  store: {kind: replicated-store, consensus: raft}

clients:
  probes: {kind: probe, target: store, every: 100ms, timeout: 1s}
  web: {target: store, arrivals: {poisson: 50/s}, mix: {read: 80%, write: 20%}, keys: {zipf: 0.99, count: 1000}, timeout: 2s, retry: {attempts: 3}}

faults:
  - {crash: leader of store, every: 2min, for: 20s}

expect:
  - violations == 0
  - failover.p50 < 2s
  - failover.max < 8s
  - availability.time >= 97%

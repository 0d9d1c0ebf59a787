name: Clock drift and lease reads
description: >-
  The leader serves reads under its lease, without a round of messages. Clocks drift by up to 200 ppm and jump. The
  lease uses the monotonic clock and is shortened by the drift bound, so it expires before another replica can be
  elected. Only the pauses of the leader cause downtime. Compare the read latency with --set
  services.store.options.readMode=read-index.
duration: 5min
runs: 8
seed: 1

topology:
  nodes: 5
  node: {clock: {offset: {uniform: 0ms..50ms}, drift: 200ppm}}

services:
  store: {kind: replicated-store, consensus: raft, options: {readMode: lease, leaseDriftBound: 1000ppm}}

clients:
  probes: {kind: probe, target: store, every: 100ms, timeout: 1s}
  web: {target: store, arrivals: {poisson: 50/s}, mix: {read: 90%, write: 10%}, keys: {uniform: {count: 100}}, timeout: 2s, retry: {attempts: 3}}

faults:
  - {clock-jump: each node, by: 10s, every: {exponential: 2min}}
  - {clock-drift: leader of store, rate: 500ppm, at: 1min, for: 2min}
  - {pause: leader of store, every: {exponential: 90s}, for: 3s}

expect:
  - violations == 0
  - availability.time >= 90%

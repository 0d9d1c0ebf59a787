name: A slow disk under the leader
description: >-
  The leader's disk becomes fifty times slower for a minute, and then a follower's does. The leader counts its own
  append only when it is durable, but two followers are enough to commit. A slow disk at the leader therefore adds
  less than a millisecond to the median latency, as in §10.2.1 of Ongaro's dissertation, and no request is lost.
duration: 5min
runs: 8
seed: 1

topology:
  nodes: 3
  node: {disk: {fsync: {lognormal: {median: 1ms, p99: 8ms}}}}

services:
  store: {kind: replicated-store, consensus: raft}

clients:
  probes: {kind: probe, target: store, every: 100ms, timeout: 1s}
  web: {target: store, arrivals: {poisson: 50/s}, mix: {write: 100%}, keys: {uniform: {count: 1000}}, timeout: 2s}

faults:
  - {slow-disk: leader of store, factor: 50, at: 1min, for: 1min}
  - {slow-disk: a follower of store, factor: 50, at: 3min, for: 1min}

expect:
  - violations == 0
  - availability.requests >= 99%
  - latency.web.write.p50 < 20ms

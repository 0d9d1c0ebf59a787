name: A month in which only the faults are random
description: >-
  Five Raft nodes run in three zones with constant latencies, syncs of one millisecond and clocks without drift. The
  incidents are the same to the microsecond whether idle time is skipped or simulated (`--no-skip`, which takes
  minutes).
duration: 30d
runs: 1
seed: 42

topology:
  regions: {eu: {zones: {a: {nodes: 2}, b: {nodes: 2}, c: {nodes: 1}}}}
  links:
    same-rack: {latency: 100us}
    same-zone: {latency: 250us}
    cross-zone: {latency: 900us}
  node: {cores: 4, disk: {fsync: 1ms}, clock: {drift: 0ppm, offset: 0s}}

services:
  store: {kind: replicated-store, consensus: raft, options: {electionTimeout: 1s..2s, heartbeatInterval: 50ms}}

clients:
  probes: {kind: probe, target: store, every: 1s, timeout: 1s, from: each zone}

faults:
  - {crash: each node, mtbf: {exponential: 30d}, repair: {exponential: 10min}}
  - {outage: each zone, mtbf: {exponential: 547d}, repair: {exponential: 10min}}
  - {pause: leader of store, every: {exponential: 5d}, for: 4s}

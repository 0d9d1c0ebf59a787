name: A rack goes dark
description: >-
  Five replicas run in three racks. A rack outage takes down two of them and leaves a majority, so it costs at most an
  election. A second outage that overlaps the first breaks the quorum, and no write succeeds for half a minute.
duration: 10min
runs: 8
seed: 1

topology:
  zones: {a: {racks: {r1: {nodes: 2}, r2: {nodes: 2}, r3: {nodes: 1}}}}

services:
  store: {kind: replicated-store, consensus: raft}

clients:
  probes: {kind: probe, target: store, every: 100ms, timeout: 1s}

faults:
  - {outage: rack a/r1, at: 1min, for: 2min}
  - {outage: rack a/r2, at: 5min, for: 2min}
  - {outage: rack a/r3, at: 6min, for: 30s}

expect:
  - violations == 0
  - availability.time >= 90%
  - availability.time < 96%

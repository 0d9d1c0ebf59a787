name: Rolling crashes
description: >-
  Each node in turn crashes for 10 s, a minute apart, as in a rolling upgrade without leadership transfer. A majority
  is always up, so all downtime is failure detection and election.
duration: 10min
runs: 8
seed: 1

topology:
  nodes: 5

services:
  store: {kind: replicated-store, consensus: raft}

clients:
  probes: {kind: probe, target: store, every: 100ms, timeout: 1s}

faults:
  - {crash: n1, at: [1min, 6min], for: 10s}
  - {crash: n2, at: [2min, 7min], for: 10s}
  - {crash: n3, at: [3min, 8min], for: 10s}
  - {crash: n4, at: [4min, 9min], for: 10s}
  - {crash: n5, at: [5min], for: 10s}

expect:
  - violations == 0
  - availability.time >= 97%

name: Membership changes under load
description: >-
  A three-node cluster grows to five by adding one learner at a time. Then joint consensus replaces three members at
  once, and leadership is transferred twice. No request fails.
duration: 4min
runs: 8
seed: 1

topology:
  nodes: 6

services:
  store:
    kind: replicated-store
    consensus: raft
    nodes: [n1, n2, n3]
    spares: [n4, n5, n6]
    operations:
      - {at: 20s, add-learner: n4}
      - {at: 30s, add-voter: n4}
      - {at: 40s, add-learner: n5}
      - {at: 50s, add-voter: n5}
      - {at: 90s, transfer-leadership: n4}
      - {at: 120s, replace: {voters: [n4, n5, n6]}}
      - {at: 180s, transfer-leadership: n5}

clients:
  probes: {kind: probe, target: store, every: 100ms, timeout: 1s}
  web: {target: store, arrivals: {poisson: 50/s}, mix: {read: 50%, write: 50%}, keys: {uniform: {count: 1000}}, timeout: 2s}

expect:
  - violations == 0
  - availability.time >= 97%
  - availability.requests >= 99%

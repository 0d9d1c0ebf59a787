name: A log is repaired
description: >-
  A follower is partitioned and misses several writes. When it is reconnected, the leader finds the last entry on
  which both logs agree, and sends everything after it.
duration: 8s
warmup: 0s
runs: 1
seed: 1

topology:
  nodes: 3
  links: {same-rack: {latency: {uniform: 5ms..15ms}}}

services:
  store: {kind: replicated-store, consensus: raft, options: {electionTimeout: 300ms..600ms}}

clients:
  ann:
    target: store
    operations:
      - {at: 1s, write: x, value: 1}
      - {at: 2.5s, write: x, value: 2}
      - {at: 3s, write: y, value: 3}
      - {at: 3.5s, write: z, value: 4}

faults:
  - {isolate: a follower of store, at: 2s, for: 3s}

name: A chain of copies
description: >-
  Each write enters at the head and passes along the chain to the tail, which acknowledges it and serves all reads.
  When a replica in the middle fails, its neighbours connect to each other and resend the writes that had not passed
  it.
duration: 6s
warmup: 0s
runs: 1
seed: 1

topology:
  nodes: 4
  links: {same-rack: {latency: {uniform: 5ms..15ms}}}

services:
  store: {kind: replicated-store, replication: chain, options: {heartbeatInterval: 200ms, failureTimeout: 1s}}

clients:
  ann: {target: store, timeout: 4s, operations: [{at: 1s, write: x, value: 1}, {at: 2.01s, write: x, value: 2}, {at: 5s, read: x}]}

faults:
  - {crash: n2, at: 2s}

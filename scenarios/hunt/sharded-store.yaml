# For `fivenines hunt`: this file selects a sharded store and its protocol. The hunt varies the nodes, the placement policy, the
# timing, the faults, and the splits, merges, moves, joins and drains. `fivenines run` simulates the file as it is, without faults.
name: Sharded store, hunted
description: >-
  The starting point for `fivenines hunt`: a sharded store whose ranges use Raft. With `run`, it is a healthy cluster of five nodes
  with a probe.
duration: 1min
topology: {nodes: 5}
services:
  store: {kind: sharded-store, ranges: 3}
clients:
  probes: {kind: probe, target: store, every: 1s, timeout: 1s}

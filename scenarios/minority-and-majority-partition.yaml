name: Minority and majority partitions
description: >-
  First the leader and one follower are partitioned from the other three, which elect a new leader. Then two followers
  are cut off, and the leader keeps its majority. Finally the cluster splits into groups of two, two and one, so no
  group has a majority until the partition heals.
duration: 5min
runs: 10
seed: 1

topology:
  nodes: 5

services:
  store: {kind: replicated-store, consensus: raft}

clients:
  probes: {kind: probe, target: store, every: 100ms, timeout: 1s}

faults:
  - {partition: [leader of store and a follower of store, rest], at: 30s, for: 30s}
  - {partition: [2 followers of store, rest], at: 120s, for: 30s}
  - {partition: [n1 and n2, n3 and n4, rest], at: 210s, for: 30s}

expect:
  - violations == 0
  - availability.time >= 80%
  - availability.time < 95%

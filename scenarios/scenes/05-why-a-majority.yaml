name: Why a majority
description: >-
  The network splits into three nodes and two, and the leader is on the smaller side. Only one side can have three of
  five nodes, so only that side commits writes, and no committed write is lost when the partition heals.
duration: 7s
warmup: 0s
runs: 1
seed: 2

topology:
  nodes: 5
  links: {same-rack: {latency: {uniform: 5ms..15ms}}}

services:
  store: {kind: replicated-store, consensus: raft, options: {electionTimeout: 300ms..600ms}}

clients:
  ann: {target: store, timeout: 4s, operations: [{at: 1s, write: x, value: 1}, {at: 2.5s, write: x, value: 2}, {at: 6s, read: x}]}

faults:
  - {partition: [leader of store and a follower of store, rest], at: 2s, for: 3s}

name: The two phases of Paxos
description: >-
  In phase 1, a proposer asks the acceptors to promise a ballot higher than all earlier ones, and learns what they
  have already accepted. In phase 2, it asks them to accept a value for each slot, and a value that a majority accepts
  is chosen for ever.
duration: 5s
warmup: 0s
runs: 1
seed: 1

topology:
  nodes: 5
  links: {same-rack: {latency: {uniform: 5ms..15ms}}}

services:
  store: {kind: replicated-store, consensus: multi-paxos, options: {electionTimeout: 300ms..600ms}}

clients:
  ann: {target: store, operations: [{at: 1s, write: x, value: 1}, {at: 1.5s, write: y, value: 2}, {at: 4s, read: x}]}

faults:
  - {crash: leader of store, at: 2s, for: 2s}

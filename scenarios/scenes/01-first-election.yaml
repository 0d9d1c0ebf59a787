name: The first election
description: >-
  Five Raft replicas start as followers, and the one whose election timeout expires first asks the others for their
  votes. Three of five votes make it the leader, and its heartbeats keep the others from starting elections.
duration: 5s
warmup: 0s
runs: 1
seed: 3

topology:
  nodes: 5
  links: {same-rack: {latency: {uniform: 5ms..15ms}}}

services:
  store: {kind: replicated-store, consensus: raft, options: {electionTimeout: 300ms..600ms}}

clients:
  ann: {target: store, operations: [{at: 2s, write: x, value: 1}, {at: 3s, read: x}]}

name: A split vote
description: >-
  The election timeouts of two replicas expire at nearly the same time, and the five votes are split between them.
  Neither gets a majority, so each draws a new random timeout, and the next round has a single candidate.
duration: 3s
warmup: 0s
runs: 1
seed: 13

topology:
  nodes: 5
  links: {same-rack: {latency: {uniform: 20ms..30ms}}}

services:
  store:
    kind: replicated-store
    consensus: raft
    options: {electionTimeout: 200ms..300ms, preVote: false}

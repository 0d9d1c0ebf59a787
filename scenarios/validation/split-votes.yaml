name: Split votes
description: >-
  From chapter 9 of Ongaro's dissertation: election timeouts are uniform in 1 to 2 s, and all messages have one fixed
  latency, here 0.1 s. With one of five servers down, three of four must agree, and the probability of a split vote
  has a closed form. The validation sets the latency to .01, .1 and .2 s.
duration: 1min
warmup: 0s
runs: 1
seed: 1

topology:
  nodes: 5
  links: {same-rack: {latency: 100ms}}
  node: {disk: {fsync: 0s, write: 0s}, clock: {drift: 0ppm}}

services:
  store:
    kind: replicated-store
    consensus: raft
    transport: datagram
    cpu: {request: 0s, message: 0s}
    options: {electionTimeout: 1s..2s, heartbeatInterval: 100ms, preVote: false, checkQuorum: false}

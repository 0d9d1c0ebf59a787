name: Raft elections over a wide area
description: >-
  Ongaro's dissertation, chapter 9: five servers, one-way latencies uniform in 30 to 40 ms, election timeouts uniform in
  300 to 600 ms, no time spent in CPUs and disks, no pre-vote and no quorum check. The validation boots them again and
  again and measures the time until a candidate has its majority.
duration: 1min
warmup: 0s
runs: 1
seed: 1

topology:
  nodes: 5
  links: {same-rack: {latency: {uniform: 30ms..40ms}}}
  node: {disk: {fsync: 0s, write: 0s}, clock: {drift: 0ppm}}

services:
  store:
    kind: replicated-store
    consensus: raft
    transport: datagram
    cpu: {request: 0s, message: 0s}
    options: {electionTimeout: 300ms..600ms, heartbeatInterval: 100ms, preVote: false, checkQuorum: false}

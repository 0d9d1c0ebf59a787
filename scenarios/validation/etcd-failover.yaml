name: etcd 3.4.23 on one machine
description: >-
  Three members that share a machine, heartbeat 100 ms, election timeout 1000 ms (drawn from 10 to 19 ticks of 100 ms),
  no pre-vote. The validation kills the leader again and again and compares with what a real cluster did.
duration: 10d
runs: 1
seed: 1

topology:
  nodes: 3
  links: {same-rack: {latency: {lognormal: {median: 60us, p99: 300us}}}}
  node: {disk: {fsync: {lognormal: {median: 2ms, p99: 10ms}}}}

services:
  store:
    kind: replicated-store
    consensus: raft
    options:
      electionTimeout: 1s..1.9s
      electionTick: 100ms
      heartbeatInterval: 100ms
      preVote: false
      checkQuorum: true
      snapshotEvery: 100000
      snapshotKeep: 5000

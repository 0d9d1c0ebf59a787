name: A bridge between two halves
description: >-
  A partial partition of five nodes: n3 reaches all others, but n1 and n2 cannot reach n4 and n5. This shape kept an
  etcd cluster leaderless at Cloudflare in November 2020. With pre-vote and check-quorum the leader stays and no
  client notices, because n3 still hears the leader and denies the others its vote. Compare with --set
  services.store.options.preVote=false, which causes an election in most runs.
duration: 3min
runs: 10
seed: 1

topology:
  nodes: 5

services:
  store: {kind: replicated-store, consensus: raft}

clients:
  probes: {kind: probe, target: store, every: 100ms, timeout: 1s}

faults:
  - {bridge: [n3, n1 and n2, n4 and n5], at: 30s, for: 90s}

expect:
  - violations == 0
  - availability.time >= 90%

name: Where do Raft and Paxos really differ?
description: >-
  Three replicas, 20 ms apart, take 100 writes a second. Both protocols have the same timeouts, batches and snapshots, so
  the gaps that remain come from the protocols.
duration: 12s
warmup: 8s
runs: 12
seed: 1

topology:
  zones: {a: {nodes: 1}, b: {nodes: 1}, c: {nodes: 1}}
  links: {cross-zone: {latency: 20ms, bandwidth: 1MB/s}}

services:
  store:
    kind: replicated-store
    consensus: raft
    transport: datagram
    options: {leaderPreference: voter-order, leaderPreferenceDelay: 1s, maxBytesPerMessage: 64kB}

clients:
  users: {target: store, from: zone a, arrivals: {poisson: 100/s}, mix: {write: 100%}, valueSize: 3kB, timeout: 10s, attemptTimeout: 1s, retry: {attempts: 30, budget: none, lateAnswers: true}}

faults: []

compare:
  vary:
    faults:
      label: Setting
      values:
        healthy: []
        leader crashes: [{crash: n1, at: 2s}]
        lost datagrams: [{link-loss: [n1, n2 and n3], share: 10%, at: 0s}]
        lagging follower needed: [{kill: n3, at: 0s, for: 6s}, {kill: n2, at: 6s}]
    services.store.consensus:
      label: Protocol
      values: {Raft: raft, Multi-Paxos: multi-paxos}
  metrics: [latency.users.write.mean, latency.users.write.p99]
  answerMetric: latency.users.write.mean
  answer: >-
    They differ when a log has gaps. If a lagging follower is needed for the majority, a write takes
    {Raft, lagging follower needed} with Raft and {Multi-Paxos, lagging follower needed} with Multi-Paxos. Healthy stores tie.
  claims:
    - "{Raft, healthy} ties {Multi-Paxos, healthy}"
    - "{Multi-Paxos, lost datagrams} < {Raft, lost datagrams}"
    - "{Raft, lagging follower needed} > 2 * {Multi-Paxos, lagging follower needed}"
  text: |-
    A healthy leader needs one round trip for a write in both protocols. After its crash, both wait for the same election
    timeout.

    A Raft follower appends in order. It refuses every entry behind a lost one, and after an absence it counts towards a
    majority only when it has caught up. A Paxos acceptor accepts any slot at once, and learns the missing ones later.

    Raft can also split its votes, while the higher of two Paxos ballots wins. That is rare with these timeouts.

    Literature: H. Howard and R. Mortier, "Paxos vs Raft: Have we reached consensus on distributed consensus?", PaPoC 2020.

name: Consensus over three regions
description: >-
  One replica each runs in Virginia, Ireland and Tokyo, with clients in each region and measured round-trip times
  between them. The leader is in a preferred region. Each write goes to the leader, which waits for the nearer
  follower.
duration: 60s
warmup: 40s
runs: 10
seed: 1

topology:
  regions:
    us-east-1: {zones: {use1: {nodes: 1}}}
    eu-west-1: {zones: {euw1: {nodes: 1}}}
    ap-northeast-1: {zones: {apne1: {nodes: 1}}}
  links:
    # Averages of ping between AWS regions, 2020-06-05: github.com/vitorenesduarte/fantoch @aea6e324, latency_aws.
    round-trips:
      us-east-1: {eu-west-1: 70.508ms, ap-northeast-1: 152.425ms}
      eu-west-1: {ap-northeast-1: 204.431ms}

services:
  store:
    kind: replicated-store
    consensus: raft
    voters: [n1, n2, n3]
    options: {electionTimeout: 2s..4s, heartbeatInterval: 100ms, leaderPreference: voter-order, leaderPreferenceDelay: 2s}

clients:
  us: {target: store, from: region us-east-1, arrivals: {poisson: 20/s}, mix: {read: 50%, write: 50%}, keys: {uniform: 1000}}
  eu: {target: store, from: region eu-west-1, arrivals: {poisson: 20/s}, mix: {read: 50%, write: 50%}, keys: {uniform: 1000}}
  ap: {target: store, from: region ap-northeast-1, arrivals: {poisson: 20/s}, mix: {read: 50%, write: 50%}, keys: {uniform: 1000}}

compare:
  vary:
    services.store.voters:
      label: leader in
      values: {Virginia: [n1, n2, n3], Ireland: [n2, n1, n3], Tokyo: [n3, n1, n2]}
    services.store.consensus: [raft, multi-paxos]
    services.store.options.readMode: {label: reads, values: [read-index, lease]}
  metrics: [latency.us.write.p50, latency.eu.write.p50, latency.ap.write.p50, latency.us.read.p50, latency.eu.read.p50, latency.ap.read.p50]
  text: |-
    The latency of a write is the round trip to the leader plus the round trip from the leader to its nearest
    follower. With the leader in Virginia, that is 71 ms from Virginia, 71 + 71 ms from Ireland and 152 + 71 ms from
    Tokyo. A leader in Ireland is equally good for its local clients and worse for Tokyo. A leader in Tokyo is bad for
    all other regions, because its nearest follower is 152 ms away.

    Raft and Multi-Paxos do not differ here. They send the same messages while nothing fails, and differ in which
    replica may lead after a failure.

    The read mode does matter. With read-index, a read costs as much as a write, plus the wait for the next heartbeat
    round. With a lease, the leader answers alone, in under a millisecond for local clients, provided that clock drift
    is bounded.

    Literature: L. Lamport, "Paxos Made Simple", ACM SIGACT News 2001. D. Ongaro and J. Ousterhout, "In Search
    of an Understandable Consensus Algorithm", USENIX ATC 2014. J. Corbett et al., "Spanner: Google's
    Globally-Distributed Database", OSDI 2012. H. Howard and R. Mortier, "Paxos vs Raft: Have We Reached
    Consensus on Distributed Consensus?", PaPoC 2020.

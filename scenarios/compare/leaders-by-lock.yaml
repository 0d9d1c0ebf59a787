name: Leaders by lock
description: >-
  Three workers elect a leader with a lock in a replicated store, using the recipe of Kubernetes' client-go, of
  ZooKeeper or of Chubby. From time to time the leader crashes, or is paused for longer than any lease. It writes to a
  storage service that either checks fencing tokens or does not.
duration: 1h
runs: 10
seed: 1

topology: {nodes: 6}

services:
  store:
    kind: replicated-store
    nodes: n1..n3
    consensus: raft
    options: {heartbeatInterval: 1s, electionTimeout: 5s..10s}
    stateMachine: lock-service
  workers: {kind: worker-group, nodes: n4..n6, store: store, election: client-go}

faults:
  - {pause: leader of workers, every: {exponential: 10min}, for: 25s}
  - {crash: leader of workers, every: {exponential: 20min}, for: 1min}

expect:
  - violations == 0

compare:
  vary:
    services.workers.election: [client-go, zookeeper, chubby]
    services.workers.fence: [true, false]
  metrics:
    - elections.workers.staleWrites
    - elections.workers.twoLeaders
    - elections.workers.leaderless
  text: |-
    Look first at the stale writes: writes of a paused leader that took effect after its successor had written. With
    fencing tokens there are none, for any recipe. Without them, client-go's leader keeps writing for ten seconds
    after each pause, because it steps down only when a round of renewals has failed. ZooKeeper's leader stops as soon
    as it resumes, but has sent one write by then.

    Chubby has no stale writes in either case. Its lock stays unavailable for a minute after the holder's session has
    expired, so in-flight writes arrive before the next leader starts. The cost is that minute without a leader at
    every failover.

    Literature: M. Burrows, "The Chubby lock service for loosely-coupled distributed systems", OSDI 2006. M. Kleppmann,
    "How to do distributed locking", 2016.

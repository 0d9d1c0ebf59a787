name: A node joins and another leaves
description: >
  A store of 60 ranges runs on five nodes under load. A sixth node joins and gets a sixth of the replicas. Then n2 is drained and
  switched off. No request fails, and little more data moves than has to.
duration: 3min
runs: 3

topology: {nodes: 6}

services:
  db:
    kind: sharded-store
    ranges: 60
    operations:
      - {at: 10s, join: n6}
      - {at: 90s, drain: n2}

clients:
  users: {target: db, arrivals: {poisson: 100/s}, keys: {uniform: 10000}, mix: {read: 50%, write: 50%}}

verify: {linearizability: true}

expect:
  - violations == 0
  - availability.requests == 100%
  - ranges.db.converged == 100%
  - ranges.db.nodes == 5
  - ranges.db.movedOverLeast <= 1.1
  - ranges.db.replicaImbalance <= 1.05
  - ranges.db.timeToConverge <= 1min

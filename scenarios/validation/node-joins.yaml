name: One more node beside n
description: >-
  A balanced sharded store gets one more node. The least that has to move is the new node's share, 1/(n + 1) of the replicas.
duration: 2min
warmup: 5s
runs: 3
topology: {nodes: 5}
services:
  db: {kind: sharded-store, ranges: 40, operations: [{at: 1s, join: n5}]}
expect:
  - ranges.db.moves == 24
  - ranges.db.movedOverLeast == 1

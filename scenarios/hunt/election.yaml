# For `fivenines hunt`: this file selects the election recipe. Options that it sets are fixed; the hunt varies the
# other options, the number of workers, latencies and faults. `fivenines run` simulates the file as it is, without
# faults.
name: An election, hunted
description: >-
  The starting point for `fivenines hunt`: workers that elect a leader with a lease. No write of a former leader may
  take effect after a write of its successor, and exactly one worker must lead after all faults have healed.
duration: 1min
topology: {nodes: 6}
services:
  store: {kind: replicated-store, consensus: raft, nodes: n4..n6, stateMachine: lock-service}
  workers: {kind: worker-group, nodes: n1..n3, store: store, election: client-go}

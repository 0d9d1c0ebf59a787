# n2 misses a write, and is then promoted by force. n3 must drop that write, although no later write replaces it.
name: A backup is ahead after a forced switchover
duration: 20s
warmup: 0s
runs: 1
topology: { nodes: 3 }
services:
  store:
    kind: replicated-store
    replication: primary-backup
    options: { acknowledge: asynchronous, forcedSwitchover: true, heartbeatInterval: 100ms, failureTimeout: 4s }
    operations: [{ at: 3s, transfer-leadership: n2 }]
clients:
  c1: { target: store, operations: [{ at: 2.1s, write: x, value: 1, via: n1 }] }
faults: [{ partition: [n1, n2], at: 2s, for: 2s }]
verify: { logs: true, liveness: { after: 4s, within: 15s } }

name: A primary that has lost its disk does not promote a backup that lacks an acknowledged write
duration: 8s
warmup: 0s
topology:
  nodes: 3
  links: { same-node: { latency: 0s }, same-zone: { latency: 1ms } }
  node: { disk: { write: 0s, fsync: 0s }, clock: { offset: 0s, drift: 0ppm } }
services:
  store:
    kind: replicated-store
    replication: primary-backup
    options: { acknowledge: semi-synchronous, timeout: 0s, heartbeatInterval: 100ms, failureTimeout: 500ms }
clients:
  c1: { target: store, operations: [{ at: 1s, write: x, via: n1 }, { at: 6s, read: x }] }
faults:
  - { partition: [n1, n2], at: 990ms, for: 200ms }
  - { wipe: n1, at: 1.05s, for: 10ms }
verify: { logs: true, linearizability: true }

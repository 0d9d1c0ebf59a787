name: A restarted primary keeps the only backup that has an acknowledged write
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
  c1: { target: store, operations: [{ at: 80ms, write: x, via: n1 }, { at: 6s, read: x }] }
faults:
  - { partition: n3, at: 20ms, for: 1s }
  - { partition: n2, at: 90ms, until: 2s }
  - { crash: n1, at: 200ms, for: 700ms }
  - { tamper: n1, messages: log/append, count: 10, at: 600ms }
  - { crash: n1, at: 1.25s }
verify: { logs: true, linearizability: true }

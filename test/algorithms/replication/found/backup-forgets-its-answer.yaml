name: A backup that restarts during a failover acknowledges nothing that the successor lacks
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
    transport: datagram
    options: { acknowledge: semi-synchronous, timeout: 0s, heartbeatInterval: 100ms, failureTimeout: 500ms }
clients:
  c1: { target: store, timeout: 5s, retry: none, operations: [{ at: 1.02s, write: x, via: n1 }, { at: 6s, read: x }] }
faults:
  - { partition: [n1, n2], at: 1.01s, for: 3s }
  - { partition: [n1, n3], at: 1.01s, until: 1.63s }
  - { tamper: n1 and n3, messages: configuration/propose, count: 1000, at: 1s, for: 3s }
  - { tamper: n2, messages: configuration/propose, action: hold, by: 1s, count: 1000, at: 1s, for: 3s }
  - { crash: n3, at: 1.62s, for: 5ms }
verify: { logs: true, linearizability: true }

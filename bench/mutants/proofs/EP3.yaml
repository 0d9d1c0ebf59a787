# n2 completes the fast quorum of n1, and crashes before its sync. It then reports no dependency for the write of n3.
name: A reply to pre-accept before the sync
duration: 6s
warmup: 0s
runs: 1
topology:
  nodes: 3
  links: { same-rack: { latency: 10ms }, same-zone: { latency: 10ms } }
  node: { disk: { write: 0s, fsync: 10ms }, clock: { offset: 0s, drift: 0ppm } }
services:
  store:
    kind: replicated-store
    replication: epaxos
    options: { recoveryTimeout: 300ms..300ms, heartbeatInterval: 20ms }
    transport: datagram
clients:
  ann: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1s, write: x, value: 1, via: n1 }] }
  bob: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 2s, write: x, value: 2, via: n3 }] }
faults:
  - { partition: [n1, n3], at: 1s }
  - { crash: n2, at: 1035ms, for: 500ms }
  - { crash: n1, at: 1.2s }
verify: { logs: true, linearizability: true }

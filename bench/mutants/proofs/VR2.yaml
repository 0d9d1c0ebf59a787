# n2 starts view 2, restarts and recovers into view 1. Its delayed StartViewChange makes n3 send its log for view 2. n3 also restarts,
# recovers into view 1 and acknowledges a write. Then the old log of n3 reaches n2, which starts view 2 without the write.
name: Recovery without a disk
duration: 3s
warmup: 0s
runs: 1
topology:
  nodes: 3
  links: { same-rack: { latency: 10ms }, same-zone: { latency: 10ms } }
  node: { disk: { write: 0s, fsync: 10ms }, clock: { offset: 0s, drift: 0ppm } }
services:
  store:
    kind: replicated-store
    consensus: vsr
    options: { electionTimeout: 300ms..300ms }
    transport: datagram
clients:
  ann: { target: store, operations: [{ at: 1.6s, write: x, value: 1, via: n1 }, { at: 2.5s, read: x }] }
faults:
  - { partition: [n1, n2], at: 1s, until: 1320ms }
  - { tamper: [n2, n3], messages: vsr/start-view-change, action: hold, by: 200ms, at: 1s, until: 1320ms }
  - { crash: n2, at: 1320ms, for: 10ms }
  - { tamper: n3, messages: vsr/start-view-change, at: 1.5s, for: 30ms }
  - { tamper: n3, messages: vsr/do-view-change, action: hold, by: 250ms, at: 1.5s, for: 30ms }
  - { crash: n3, at: 1530ms, for: 10ms }
  - { partition: [n1, n2], at: 1.6s, for: 500ms }
verify: { logs: true, linearizability: true }

# n1 and n2 commit the write. n2 restarts before it learns that, truncates its log, and leads the next view.
name: Truncation at a restart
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
  ann: { target: store, operations: [{ at: 1s, write: x, value: 1, via: n1 }, { at: 2.5s, read: x }] }
faults:
  - { isolate: n3, at: 950ms, until: 1.2s }
  - { crash: n2, at: 1045ms, for: 100ms }
  - { crash: n1, at: 1060ms }
verify: { logs: true, linearizability: true }

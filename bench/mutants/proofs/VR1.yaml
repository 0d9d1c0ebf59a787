# n3 acknowledges the write, and misses both its commit and the change to view 2. When it hears from n2, it truncates its log.
# n2 crashes before any replica has its log, so the empty log of n3 is the only one of view 2.
name: Truncation at the start of a state transfer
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
    operations: [{ at: 1.1s, transfer-leadership: n2 }]
clients:
  ann: { target: store, operations: [{ at: 1s, write: x, value: 1, via: n1 }, { at: 2.5s, read: x }] }
faults:
  - { isolate: n3, at: 1045ms, until: 1240ms }
  - { one-way-partition: [n2, n1], at: 1147ms, for: 1s }
  - { crash: n2, at: 1267ms }
verify: { logs: true, linearizability: true }

# n3 misses the write. It crashes when it has saved the number of view 2 but not yet its log. n1 never gets that log, and n2 crashes,
# so the empty log of n3 is the only one of view 2.
name: The view is saved before its log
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
  - { isolate: n3, at: 950ms, until: 1147ms }
  - { one-way-partition: [n2, n1], at: 1147ms, for: 1s }
  - { crash: n3, at: 1177ms, for: 100ms }
  - { crash: n2, at: 1177ms }
verify: { logs: true, linearizability: true }

# n2 leads view 2 and has the only copy of the write. n3 fetches its log and acknowledges it, but crashes before the sync.
name: A new log is acknowledged before its sync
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
  ann: { target: store, operations: [{ at: 1210ms, write: x, value: 1, via: n2 }, { at: 2.5s, read: x }] }
faults:
  - { isolate: n3, at: 950ms, until: 1280ms }
  - { crash: n1, at: 1.2s, for: 500ms }
  - { crash: n3, at: 1337ms, for: 300ms }
  - { crash: n2, at: 1.4s }
verify: { logs: true, linearizability: true }

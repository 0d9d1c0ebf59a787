# n1 removes itself, and hears only from n2. n3 and n4 are a majority of the new voters: they elect a leader and commit a write.
name: A leaving leader counts itself
duration: 3s
warmup: 0s
runs: 1
topology:
  nodes: 4
  links: { same-rack: { latency: 10ms }, same-zone: { latency: 10ms } }
  node: { disk: { write: 0s, fsync: 10ms }, clock: { offset: 0s, drift: 0ppm } }
services:
  store:
    kind: replicated-store
    transport: datagram
    consensus: raft
    options: { electionTimeout: 150ms..300ms, heartbeatInterval: 30ms, readMode: read-index, checkQuorum: false }
    operations: [{ at: 0.7s, transfer-leadership: n1 }, { at: 1s, remove: n1, for: 1ms }]
clients:
  ann: { target: store, operations: [{ at: 2s, write: x, value: 1, via: n3 }] }
  bob: { target: store, operations: [{ at: 2.8s, read: x, via: n1 }] }
faults:
  - { one-way-partition: [n3 and n4, n1 and n2], at: 1s }
  - { one-way-partition: [n1, n3 and n4], at: 1.1s }
verify: { logs: true, linearizability: true }

# n1 replaces n2 and n3 by n4 and n5, and loses them when the change is chosen but not in force. n2 and n3 still decide the next
# slots: they elect a leader and commit a write, while n4 and n5 renew the lease of n1.
name: A lease from future voters
duration: 3s
warmup: 0s
runs: 1
topology:
  nodes: 5
  links: { same-rack: { latency: 10ms }, same-zone: { latency: 10ms } }
  node: { disk: { write: 0s, fsync: 10ms }, clock: { offset: 0s, drift: 0ppm } }
services:
  store:
    kind: replicated-store
    transport: datagram
    consensus: multi-paxos
    nodes: [n1, n2, n3]
    spares: [n4, n5]
    options: { electionTimeout: 150ms..300ms, heartbeatInterval: 30ms, readMode: lease, checkQuorum: false, alpha: 5 }
    operations: [{ at: 0.7s, transfer-leadership: n1 }, { at: 1s, replace: { voters: [n1, n4, n5] }, for: 1ms }]
clients:
  ann: { target: store, operations: [{ at: 1275ms, write: x, value: 1, via: n3 }] }
  bob: { target: store, operations: [{ at: 2.8s, read: x, via: n1 }] }
faults:
  - { partition: [n2 and n3, n1 and n4 and n5], at: 1035ms }
verify: { logs: true, linearizability: true }

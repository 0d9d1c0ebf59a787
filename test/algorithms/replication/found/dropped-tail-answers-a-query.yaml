# A dropped tail must not answer version queries after its lease has ended: the new tail has committed a later version.
name: A replica asks a tail that was dropped
duration: 30s
warmup: 0s
runs: 1
seed: 1
topology: { nodes: 4 }
services:
  store: { kind: replicated-store, replication: craq, transport: datagram }
clients:
  writer: { target: store, timeout: 25s, operations: [{ at: 1s, write: k, value: 1 }, { at: 3s, write: k, value: 2 }] }
  reader: { target: store, operations: [{ at: 10s, read: k, via: n2 }] }
faults:
  - { partition: [n4, n1 and n3], at: 2s }
  - { partition: [n2 and n4 and reader@a, rest], at: 7s }
verify: { logs: true, linearizability: true }

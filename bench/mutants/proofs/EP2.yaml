# Only n1 to n4 pre-accept the write. Of those, only n4 takes part in the recovery, which is too little support for a fast path.
name: A simple majority as the fast quorum
duration: 6s
warmup: 0s
runs: 1
topology:
  nodes: 7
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
faults:
  - { partition: [n1 and n2 and n3, n5 and n6 and n7], at: 1s }
  - { tamper: [n1], messages: epaxos/commit, action: drop, count: 1000, at: 1s, until: 2s }
  - { crash: n1 and n2 and n3, at: 1.07s }
verify: { logs: true, linearizability: true }

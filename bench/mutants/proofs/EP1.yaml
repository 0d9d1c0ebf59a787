# n1 accepts its write in ballot 0, alone. n3 aborts the write with n2 in ballot 5, and crashes before its commit is known.
# Meanwhile the failed recoveries of n1 raise its promise to ballot 6, so its stale value looks newer than the no-op of n2.
name: One ballot for promises and acceptances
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
  ann: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1s, write: x, value: 1, via: n2 }] }
  bob: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.02s, write: x, value: 2, via: n1 }] }
faults:
  - { tamper: [n2, n1], messages: epaxos/pre-accept, action: drop, count: 1000, at: 1s, until: 2.4s }
  - { tamper: [n1], messages: epaxos/accept, action: drop, count: 1000, at: 1s, until: 2.4s }
  - { tamper: [n1], messages: epaxos/recover, action: drop, count: 1000, at: 1s, until: 3s }
  - { tamper: [n2], messages: epaxos/recover, action: drop, count: 1000, at: 1s, until: 2.4s }
  - { tamper: [n3], messages: epaxos/commit, action: drop, count: 1000, at: 1s, until: 2.4s }
  - { tamper: [n3], messages: epaxos/chunk, action: drop, count: 1000, at: 1s, until: 2.4s }
  - { one-way-partition: [n3, n1], at: 1.2s }
  - { crash: n3, at: 2.4s }
verify: { logs: true, linearizability: true }

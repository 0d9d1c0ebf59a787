# n1 commits on the fast path with n2, and crashes before that is known. n3 has an uncommitted rival when n2 validates the write.
name: One refusal aborts a recovered command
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
  ann: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1s, write: x, value: 1, via: n1 }] }
  bob: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.2s, write: x, value: 2, via: n3 }] }
faults:
  - { partition: [n1, n3], at: 1s }
  - { tamper: [n1], messages: epaxos/commit, action: drop, count: 1000, at: 1s, until: 2s }
  - { tamper: [n3], messages: epaxos/pre-accept, action: drop, count: 1000, at: 1s, until: 2s }
  - { crash: n1, at: 1065ms }
verify: { logs: true, linearizability: true }

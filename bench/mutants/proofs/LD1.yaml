# A fast commit that only its proposer knows, a restart of its voter, and a conflicting command before the recovery.
name: A restart rebuilds the conflict index from committed instances only
duration: 5s
warmup: 0s
runs: 1
topology:
  nodes: 3
  links: { same-rack: { latency: 10ms }, same-zone: { latency: 10ms } }
  node: { disk: { write: 0s, fsync: 10ms }, clock: { offset: 0s, drift: 0ppm } }
services:
  store:
    kind: replicated-store
    transport: datagram
    replication: epaxos
    options: { recoveryTimeout: 300ms..300ms, heartbeatInterval: 20ms }
clients:
  c1: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1s, write: x, value: 1, via: n1 }] }
  c2: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.15s, write: x, value: 2, via: n3 }] }
faults:
  - { partition: [n1, n3], at: 1s }
  - { tamper: [n1], messages: epaxos/commit, count: 1000, at: 1s, until: 2s }
  - { tamper: [n1], messages: epaxos/chunk, count: 1000, at: 1s, until: 2s }
  - { crash: n1, at: 1065ms }
  - { crash: n2, at: 1070ms, for: 30ms }
verify: { logs: true, linearizability: true }

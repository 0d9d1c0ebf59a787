# A slow proposer, a conflict, and a pre-accept that arrives between the two phases of a recovery.
name: Pre-accepts a command although it has promised a ballot of its recovery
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
  c2: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1s, write: x, value: 2, via: n3 }] }
faults:
  - { one-way-partition: [n3, n1], at: 0.8s }
  - { one-way-partition: [n2, n1], at: 0.8s, until: 1938ms }
  - { tamper: [n2], messages: epaxos/recover, count: 1000, at: 1s, until: 2s }
  - { tamper: [n3], messages: epaxos/pre-accept, count: 1000, at: 1s, until: 2s }
  - { tamper: [n3], messages: epaxos/validate, count: 1000, at: 1s, until: 2s }
  - { tamper: [n1], messages: epaxos/commit, count: 1000, at: 1s, until: 4s }
  - { tamper: [n1], messages: epaxos/chunk, count: 1000, at: 1s, until: 4s }
  - { tamper: [n1, n2], messages: epaxos/pre-accept, action: hold, by: 900ms, at: 1s, for: 100ms }
  - { tamper: [n3], messages: epaxos/accept, count: 1000, at: 1s, until: 2s }
  - { crash: n1, at: 2s }
verify: { logs: true, linearizability: true }

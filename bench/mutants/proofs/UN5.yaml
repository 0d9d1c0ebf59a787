# n3 misses the commit of the first write. The second is aborted and submitted again, and n3 executes it before the first.
name: An aborted command hides its predecessors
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
  c2: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.1s, write: x, value: 2, via: n1 }] }
faults:
  - { tamper: [n1, n3], messages: epaxos/commit, at: 1s, until: 1.2s }
  - { tamper: [n3], messages: epaxos/fetch, count: 1000, at: 1s, until: 2s }
  - { tamper: [n3], messages: epaxos/recover, count: 1000, at: 1s, until: 2s }
  - { tamper: [n1], messages: epaxos/pre-accept, count: 1000, at: 1.1s, until: 1.45s }
verify: { logs: true, linearizability: true }

# n1 crashes after its pre-accept. The next write of the key depends on that command.
name: No recovery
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
  bob: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 2.1s, write: x, value: 2, via: n2 }] }
faults:
  - { crash: n1, at: 1035ms, for: 500ms }
verify: { logs: true, linearizability: true, liveness: { after: 2s, within: 3s } }

# A torn write directly after an acknowledged entry.
name: Recovery from a torn write also discards the last intact record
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
    consensus: raft
    options: { electionTimeout: 150ms..300ms, heartbeatInterval: 30ms }
    operations: [{ at: 0.7s, transfer-leadership: n1 }]
clients:
  c1: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.1s, write: x, value: 1, via: n1 }] }
  c2: { target: store, timeout: 2s, retry: { attempts: 3 }, operations: [{ at: 1.3s, write: x, value: 2, via: n1 }] }
faults:
  - { isolate: n3, at: 1s, until: 1.4s }
  - { crash: n2, torn: true, at: 1325ms, for: 30ms }
  - { crash: n1, at: 1325ms }
verify: { logs: true, linearizability: true }

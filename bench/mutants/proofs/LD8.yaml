# An isolated leader accepts a value, a later leader replaces it, and the first restarts.
name: Recovery keeps the first value of a slot, although a later record replaces it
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
    consensus: multi-paxos
    options: { electionTimeout: 150ms..300ms, heartbeatInterval: 30ms }
    operations: [{ at: 0.7s, transfer-leadership: n1 }]
clients:
  c1: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1s, write: x, value: 1, via: n1 }] }
  c2: { target: store, timeout: 2s, retry: { attempts: 3 }, operations: [{ at: 1.8s, write: x, value: 2, via: n2 }] }
  c3: { target: store, timeout: 2s, retry: { attempts: 3 }, operations: [{ at: 2.5s, write: x, value: 3, via: n2 }] }
faults:
  - { partition: [n1, n2 and n3], at: 1s, until: 2s }
  - { crash: n1, at: 3s, for: 30ms }
verify: { logs: true, linearizability: true }

# n1 restarts with an uncommitted removal of n4, which is then truncated. Later n3 and n4 remove n1, and n2 alone elects n1.
name: A restart keeps only the last configuration
duration: 5s
warmup: 0s
runs: 1
topology:
  nodes: 4
  links: { same-rack: { latency: 10ms }, same-zone: { latency: 10ms } }
  node: { disk: { write: 0s, fsync: 10ms }, clock: { offset: 0s, drift: 0ppm } }
services:
  store:
    kind: replicated-store
    transport: datagram
    consensus: raft
    options: { electionTimeout: 150ms..300ms, heartbeatInterval: 30ms }
    operations:
      - { at: 0.7s, transfer-leadership: n1 }
      - { at: 1s, remove: n4, for: 1ms }
      - { at: 2.4s, transfer-leadership: n3 }
      - { at: 3s, remove: n1, for: 1ms }
clients:
  c1: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 3.2s, write: x, value: 1, via: n3 }] }
  c2: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 4s, write: x, value: 2, via: n1 }] }
faults:
  - { partition: [n1, n2 and n3 and n4], at: 1s, until: 2s }
  - { crash: n1, at: 1.1s, for: 30ms }
  - { partition: [n1 and n2, n3 and n4], at: 3s }
verify: { logs: true, linearizability: true }

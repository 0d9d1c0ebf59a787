# Only n1 has a write of view 1, and only n2 one of view 2. View 3 commits the first, and view 4 takes the log of n2.
name: A view change ranks logs by their last entry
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
    consensus: vsr
    options: { electionTimeout: 300ms..300ms }
clients:
  c1: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1s, write: x, value: 1, via: n1 }] }
  c2: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.6s, write: x, value: 2, via: n2 }] }
faults:
  - { partition: [n1, n2 and n3], at: 1s, until: 1.6s }
  - { partition: [n2, n1 and n3], at: 1.6s, until: 2.9s }
  - { crash: n3, at: 2.6s }
verify: { logs: true, linearizability: true }

# Only n1 has the write, and n2 starts view 2 without it. n3 starts view 3 with the log of n1, and commits the write.
# n1 restarts and reports its log as one of view 1, so the empty log of view 2 wins the next view change.
name: A view that is not saved
duration: 3s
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
  ann: { target: store, operations: [{ at: 1s, write: x, value: 1, via: n1 }] }
faults:
  - { isolate: n1, at: 1015ms, until: 1.5s }
  - { tamper: [n2, n3], messages: vsr/start-view, count: 100, at: 1s, until: 1.5s }
  - { trigger: n2, on: leader, with: isolate, at: 1s, until: 2s }
  - { crash: n1, at: 2s, for: 10ms }
  - { crash: n3, at: 2s }
verify: { logs: true, linearizability: true }

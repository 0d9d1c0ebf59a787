# Only n1 has the write. n2 starts view 2 with the log of n1, and restarts before its sync. It repeats the view change with n3,
# and starts view 2 again with an empty log. n1 then takes its own entry for the next write.
name: One view with two logs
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
    operations: [{ at: 1005ms, transfer-leadership: n2 }]
clients:
  ann: { target: store, operations: [{ at: 1s, write: x, value: 1, via: n1 }] }
  bob: { target: store, operations: [{ at: 1.2s, write: y, value: 2, via: n2 }] }
faults:
  - { tamper: n1, messages: vsr/prepare, at: 1s, for: 20ms }
  - { isolate: n3, at: 1s, until: 1090ms }
  - { trigger: n2, on: send, messages: vsr/start-view, with: crash, lasts: 20ms, at: 1s, for: 1s }
verify: { logs: true, linearizability: true }

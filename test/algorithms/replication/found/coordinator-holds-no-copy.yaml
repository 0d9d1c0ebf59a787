name: A coordinator that is no replica of a key does not replace a version that it never held
duration: 10s
warmup: 0s
topology: { nodes: 8, links: { same-zone: { latency: 1ms } } }
services:
  store: { kind: replicated-store, replication: quorum, options: { conflicts: siblings, replicaTimeout: 100ms } }
clients:
  c1:
    target: store
    timeout: 2s
    retry: none
    operations:
      - { at: 1s, read: x, via: n3 }
      - { at: 1.15s, append: x, via: n3 }
      - { at: 1.2s, append: x, via: n3 }
      - { at: 8s, read: x }
faults:
  - { partition: [n3, n4 and n5 and n6], at: 500ms, for: 3s }
verify: { logs: true }

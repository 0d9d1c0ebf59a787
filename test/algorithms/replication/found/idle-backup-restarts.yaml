name: A restarted backup applies its log again without a further write, also if the log ends in an earlier term
duration: 40s
warmup: 0s
runs: 1
seed: 1

topology:
  zones: { a: { nodes: 3 } }

services:
  store:
    kind: replicated-store
    replication: primary-backup
    options: { heartbeatInterval: 100ms, failureTimeout: 1s }
    operations:
      - { at: 2s, transfer-leadership: n2 }

clients:
  c1:
    target: store
    operations:
      - { at: 1s, write: x }
      - { at: 6s, read: x }

faults:
  - { crash: n3, at: 4s, for: 10ms }

verify: { logs: true, linearizability: true, liveness: { after: 5s, within: 35s } }

# A primary without a lease asked only its own backups. With those cut off, it served beside its successor for ever.
name: a deposed primary steps down when it reaches its successor
duration: 25.2s
warmup: 0s
runs: 1
seed: 0

topology:
  regions: { r: { zones: { a: { nodes: 3 } } } }
  links: { same-node: { latency: 0s }, same-zone: { latency: 200us }, cross-zone: { latency: 200us } }
  node: { cores: 1, disk: { write: 0s, fsync: 0s }, clock: { offset: 0s, drift: 0ppm } }

services:
  store:
    kind: replicated-store
    replication: primary-backup
    options: { acknowledge: asynchronous, selfFencing: false, heartbeatInterval: 100ms, failureTimeout: 500ms }
    cpu: { request: 0s, message: 0s }

clients:
  healed:
    target: store
    timeout: 21.2s
    attemptTimeout: 200ms
    retry: { attempts: 10000, backoff: 10ms..200ms, budget: unlimited, lateAnswers: true }
    valueSize: 50B
    operations:
      - { at: 4s, write: healed }
      - { at: 4.6s, read: healed }
      - { at: 8.4s, write: healed }
      - { at: 10.6s, read: healed }
      - { at: 12.8s, write: healed }

faults:
  - { isolate: n3, at: 1s, for: 800ms }
  - { isolate: n1, at: 2s, for: 1s }
  - { partition: n3, at: 3s }
  - { heal: all, at: 4s }
  - { isolate: n2, at: 4s }

verify: { logs: true, linearizability: true, liveness: { after: 4s, within: 21.2s }, steadyLeader: true }

name: A new semi-synchronous primary with too few backups answers reads
duration: 268.8s
warmup: 0s
runs: 1
seed: 10

topology:
  regions: { r: { zones: { a: { nodes: 3 } } } }
  links: { same-node: { latency: 0s }, same-zone: { latency: 600us }, cross-zone: { latency: 600us } }
  node: { cores: 1, disk: { write: 0s, fsync: 0s }, clock: { offset: 0s, drift: 0ppm } }

services:
  store:
    kind: replicated-store
    replication: primary-backup
    options: { acknowledge: semi-synchronous, replicas: 2 }
    cpu: { request: 0s, message: 0s }
    operations:
      - { at: 5.503868s, transfer-leadership: n2 }

clients:
  c1:
    target: store
    timeout: 1.2s
    attemptTimeout: 200ms
    retry: { attempts: 10000, backoff: 60ms..1s, budget: unlimited }
    valueSize: 50B
    operations:
      - { at: 5.892155s, write: y }
  healed:
    target: store
    timeout: 260.8s
    attemptTimeout: 200ms
    retry: { attempts: 10000, backoff: 10ms..200ms, budget: unlimited }
    valueSize: 50B
    operations:
      - { at: 8s, read: healed }
      - { at: 14.6s, read: healed }
      - { at: 60.2s, read: healed }
      - { at: 86.3s, read: healed }
      - { at: 112.4s, read: healed }

faults:
  - { isolate: n1, clients: false, at: 4.21407s }
  - { heal: all, at: 8s }
  - { isolate: n3, at: 8s }

verify: { logs: true, linearizability: true, liveness: { after: 8s, within: 260.8s } }

name: A primary that has timed out need not wait for backups in its next term
duration: 3s
warmup: 0s
runs: 1
seed: 1203777434

topology:
  regions: { r: { zones: { a: { nodes: 3 } } } }
  links: { same-node: { latency: 0s }, same-zone: { latency: 1ms }, cross-zone: { latency: 1ms } }
  node: { cores: 1, disk: { write: 0s, fsync: 0s }, clock: { offset: 0s, drift: 0ppm } }

services:
  store:
    kind: replicated-store
    replication: primary-backup
    options: { acknowledge: semi-synchronous, replicas: 2, timeout: 100ms, heartbeatInterval: 20ms }
    cpu: { request: 0s, message: 0s }
    operations:
      - { at: 1.73088s, transfer-leadership: n3 }
      - { at: 2.872691s, transfer-leadership: n2 }

clients:
  c1:
    target: store
    timeout: 1.2s
    attemptTimeout: 200ms
    retry: { attempts: 10000, backoff: 60ms..1s, budget: unlimited }
    valueSize: 50B
    operations:
      - { at: 2.215646s, write: x }
      - { at: 2.784937s, write: x }
      - { at: 2.902148s, write: x }

faults:
  - { crash: n1, at: 2.693884s }
  - { tamper: n3, messages: configuration/propose, at: 2.878464s }

verify: { logs: true, linearizability: true }

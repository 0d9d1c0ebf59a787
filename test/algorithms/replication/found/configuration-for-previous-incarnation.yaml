name: a restarted primary ignores the configurations that were sent to its previous incarnation
duration: 8.1s
warmup: 0s
runs: 1
seed: 63520450

topology:
  regions: { r: { zones: { a: { nodes: 3 } } } }
  links: { same-node: { latency: 0s }, same-zone: { latency: 1ms }, cross-zone: { latency: 1ms } }
  node: { cores: 1, disk: { write: 0s, fsync: 101.242ms }, clock: { offset: 0s, drift: 0ppm } }

services:
  store:
    kind: replicated-store
    replication: primary-backup
    options: { heartbeatInterval: 100ms, failureTimeout: 1s }
    cpu: { request: 0s, message: 0s }

clients:
  c1:
    target: store
    timeout: 1.2s
    attemptTimeout: 200ms
    retry: { attempts: 10000, backoff: 10ms..200ms, budget: unlimited }
    valueSize: 50B
    operations:
      - { at: 6.984474s, write: x, via: n3 }
  c2:
    target: store
    timeout: 1.2s
    attemptTimeout: 200ms
    retry: { attempts: 10000, backoff: 10ms..200ms, budget: unlimited }
    valueSize: 50B
    operations:
      - { at: 5.64957s, write: x }

faults:
  - { tamper: [n2 and n3, n1], action: hold, by: 753.243ms, count: 1000, at: 2.967655s, for: 2.447365s }
  - { tamper: [rest, n1], action: duplicate, by: 2.447172s, count: 1000, at: 5.340639s, for: 1.557443s }
  - { crash: n1, at: 5.427031s, for: 55us }
  - { tamper: [rest, n1], action: hold, by: 799.045ms, count: 1000, at: 6.984474s, for: 1.077229s }
  - { crash: n1, at: 7.87441s, for: 55us }

verify: { logs: true, linearizability: true }

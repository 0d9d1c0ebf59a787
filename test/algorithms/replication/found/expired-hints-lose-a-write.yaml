# A sloppy quorum wrote to two stand-ins, whose hints expired. The store does not guarantee to keep such a write.
name: a write that only expired hints held is no violation
duration: 16.4s
warmup: 0s
runs: 1
seed: 1684896708

topology:
  regions: { r: { zones: { a: { nodes: 5 } } } }
  links: { same-node: { latency: 0s }, same-zone: { latency: { uniform: 1ms..5ms } } }
  node: { cores: 1, disk: { write: 0s, fsync: 0s }, clock: { offset: 0s, drift: 0ppm } }

services:
  store:
    kind: replicated-store
    replication: quorum
    options:
      copies: 2
      conflicts: siblings
      readRepair: false
      antiEntropyInterval: 500ms
      tombstoneGrace: 1ms
      replicaTimeout: 43.268ms
      requestTimeout: 500ms
      compactEvery: 20
    transport: datagram
    cpu: { request: 0s, message: 0s }

clients:
  c2:
    target: store
    timeout: 1.2s
    attemptTimeout: 200ms
    retry: { attempts: 10000, backoff: 10ms..200ms, budget: unlimited }
    valueSize: 50B
    operations:
      - { at: 20.721ms, read: twice-20720-0, via: n5 }
      - { at: 132.608ms, append: twice-20720-1, via: n5 }
  healed:
    target: store
    timeout: 11.4s
    attemptTimeout: 200ms
    retry: { attempts: 10000, backoff: 10ms..200ms, budget: unlimited }
    valueSize: 50B
    operations:
      - { at: 5s, read: healed }
      - { at: 5.3s, read: healed }
      - { at: 7.4s, read: healed }
      - { at: 8.6s, read: healed }
      - { at: 9.8s, read: healed }

faults:
  - { partition: [n5 and n1, n2 and n3 and n4], at: 20.72ms, for: 253.072ms }
  - { heal: all, at: 5s }

verify: { logs: true, linearizability: true, liveness: { after: 5s, within: 11.4s } }

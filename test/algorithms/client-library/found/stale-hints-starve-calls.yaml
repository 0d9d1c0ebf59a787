# Removed replicas kept naming an isolated former leader, and concurrent calls reset each other's search for the new one.
name: concurrent calls get past stale leader hints
duration: 13.6s
warmup: 0s
runs: 1
seed: 1203776924

topology:
  regions: { r: { zones: { a: { nodes: 6 } } } }
  links: { same-node: { latency: 0s }, same-zone: { latency: 600us } }
  node: { cores: 1, disk: { write: 0s, fsync: 0s }, clock: { offset: 0s, drift: 0ppm } }

services:
  store:
    kind: replicated-store
    consensus: multi-paxos
    options: { electionTimeout: 100ms..200ms, heartbeatInterval: 50ms, alpha: 1 }
    spares: n6
    cpu: { request: 0s, message: 0s }
    operations:
      - { at: 0s, for: 400ms, replace: { voters: n6 } }

clients:
  healed:
    target: store
    timeout: 13.3s
    attemptTimeout: 200ms
    retry: { attempts: 10000, backoff: 10ms..200ms, budget: unlimited }
    valueSize: 50B
    operations:
      - { at: 300ms, read: healed }
      - { at: 700ms, read: healed }
      - { at: 3.1s, read: healed }
      - { at: 4.5s, read: healed }
      - { at: 5.9s, read: healed }

faults:
  - { heal: all, at: 300ms }
  - { isolate: n1 and n2, at: 300ms }

verify: { logs: true, linearizability: true, liveness: { after: 300ms, within: 13.3s }, steadyLeader: true }

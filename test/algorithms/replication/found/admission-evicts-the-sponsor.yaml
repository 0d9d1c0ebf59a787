name: A new epoch does not make a member on a slow link look silent
duration: 73.063711s
warmup: 0s
runs: 1
seed: 142272024

topology:
  regions: { r: { zones: { a: { nodes: 5 } } } }
  links: { same-node: { latency: 0s }, same-zone: { latency: 61.799ms }, cross-zone: { latency: 61.799ms } }
  node: { cores: 1, disk: { write: 0s, fsync: 0s }, clock: { offset: 0s, drift: 0ppm } }

services:
  store:
    kind: replicated-store
    replication: chain
    options: { heartbeatInterval: 20ms, failureTimeout: 500ms, snapshotEvery: 3, logKept: 5 }
    cpu: { request: 0s, message: 0s }
    operations:
      - { at: 971.938ms, transfer-leadership: n5 }
      - { at: 1.827704s, for: 1us, transfer-leadership: n4 }

clients:
  healed:
    target: store
    timeout: 65.2s
    attemptTimeout: 370.794ms
    retry: { attempts: 10000, backoff: 10ms..200ms, budget: unlimited }
    valueSize: 50B
    operations:
      - { at: 7.863711s, read: healed }
      - { at: 9.563711s, read: healed }
      - { at: 21.063711s, read: healed }
      - { at: 27.663711s, read: healed }
      - { at: 34.263711s, read: healed }

faults:
  - { tamper: [n5 and n1 and n2 and n3, n4], count: 1000, at: 2.307327s, for: 2.692673s }
  - { tamper: [n4, n5 and n1 and n2 and n3], count: 1000, at: 2.307327s, for: 2.692673s }
  - { tamper: all nodes, action: duplicate, by: 313.719ms, count: 1000, at: 2.484233s, for: 27.975ms }
  - { crash: all nodes, at: 5.052738s, for: 29.088ms }
  - { heal: all, at: 7.863711s }

verify: { logs: true, linearizability: true, liveness: { after: 7.863711s, within: 65.2s } }

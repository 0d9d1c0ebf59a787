name: An etcd member returns over a thin link
description: >-
  A follower misses 42 MB and returns over 1 MB/s, under 200 writes a second. The leader would compact its log several times during the
  transfer. The other follower is killed later, so the store then depends on the returned one.
duration: 115s
warmup: 20s
runs: 1
seed: 1
topology: { zones: { a: { nodes: 3 } }, nodes: { n3: { bandwidth: 1MB/s } } }
services:
  store:
    kind: replicated-store
    product: etcd
    settings: { snapshot-count: 1000, election-timeout: 5000 }
    options: { leaderPreference: voter-order, leaderPreferenceDelay: 1s }
clients:
  loader:
    target: store
    arrivals: { schedule: [{ rate: 0.01/s }, { at: 1s, rate: 42/s, for: 10s }] }
    mix: { write: 100% }
    valueSize: 100kB
    keys: { uniform: 1000000 }
  users:
    target: store
    arrivals: { constant: 200/s }
    mix: { write: 100% }
    valueSize: 100B
    keys: { uniform: 1000 }
    timeout: 5s
faults: [{ kill: n3, at: 0s, for: 36s }, { kill: n2, at: 105s }]

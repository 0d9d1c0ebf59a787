# Each replica swept its tombstones every 100 µs, and a hunt reported the timers as a storm.
name: a short grace period does not keep replicas sweeping
duration: 5s
warmup: 0s
runs: 1
topology: { nodes: 7 }
services:
  store: { kind: replicated-store, replication: quorum, options: { tombstoneGrace: 1ms } }
clients:
  app: { target: store, operations: [{ at: 1s, write: k }, { at: 2s, delete: k }, { at: 3s, read: k }] }
verify: { maxEvents: 300000 }

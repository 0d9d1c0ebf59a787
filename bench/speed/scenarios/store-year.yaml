# The benchmark replaces `replication: raft` by each kind of store.
name: A year of a replicated store
duration: 1y
topology: { regions: { r1: { nodes: 1 }, r2: { nodes: 1 }, r3: { nodes: 1 } } }
services:
  store: { kind: replicated-store, replication: raft }
clients:
  probes: { kind: probe, target: store, every: 1s }
  users: { target: store, arrivals: { poisson: 10/s }, mix: { read: 80%, write: 20% } }
faults: [{ crash: each node, mtbf: { exponential: 30d }, repair: 1h }]

# mine.yaml
name: A leader crashes now and then
duration: 1h
topology: { nodes: 5 }
services: { store: { kind: replicated-store, consensus: raft } }
clients: { probes: { kind: probe, target: store, every: 100ms } }
faults: [{ crash: leader of store, every: { exponential: 10min }, for: 20s }]
expect: [availability.time >= 99.9%]

# About 6.8 nines by request: 4.2 lost leaders a year x about 1 s.
name: paxos-direct
duration: 1y
topology: { zones: [a, b, c] }
services:
  kv: { kind: replicated-store, consensus: multi-paxos, instances: 5, options: { electionTimeout: 1s..2s } }
clients:
  apps: { target: kv, arrivals: { poisson: 1000/s }, timeout: 500ms }
faults:
  - { crash: each node, mtbf: { exponential: 90d }, repair: 30min }
  - { outage: a random zone, every: { exponential: 2y }, for: 1h }
expect: [availability.requests >= 99.99997%, availability.requests <= 99.999994%]

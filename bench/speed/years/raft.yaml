# 7.4 to 11 s a year by request: 6.1 lost leaders x 0.75 to 1.3 s, and 3 x (15 min / 60 d)^2 of a year without a quorum.
name: raft-5000
duration: 1y
topology: { zones: [a, b, c] }
services:
  kv: { kind: replicated-store, consensus: raft, instances: 3, options: { electionTimeout: 1s..2s } }
clients:
  apps: { target: kv, arrivals: { poisson: 5000/s }, mix: { read: 80%, write: 20% }, timeout: 500ms }
faults:
  - { crash: each node, mtbf: { exponential: 60d }, repair: 15min }
expect: [availability.requests >= 99.9999588%, availability.requests <= 99.9999778%]

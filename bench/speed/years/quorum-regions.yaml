# 400 s a year by request: a third of the users are cut off from two of three copies for 2 x 600 s.
name: quorum-regions
duration: 1y
topology:
  regions:
    us: { zones: { us1: { nodes: 2 } } }
    eu: { zones: { eu1: { nodes: 2 } } }
    ap: { zones: { ap1: { nodes: 2 } } }
  links:
    round-trips:
      us: { eu: 70ms, ap: 150ms }
      eu: { ap: 200ms }
services:
  kv: { kind: replicated-store, replication: quorum, options: { handoff: strict } }
clients:
  apps: { target: kv, arrivals: { poisson: 1000/s }, mix: { read: 80%, write: 20% }, timeout: 2s }
faults:
  - { crash: each node, mtbf: { exponential: 180d }, repair: 20min }
  - { partition: [region ap, rest], every: { exponential: 182d }, for: 10min }
expect: [availability.requests >= 99.9984790%, availability.requests <= 99.9989543%]

name: A year of a pool
description: Four servers under 100 requests a second, each of which crashes about once a month.
duration: 1y
runs: 1
topology: { nodes: 4 }
services:
  web: { kind: pool, serviceTime: { exponential: 10ms } }
clients:
  users: { target: web, arrivals: { poisson: 100/s } }
  probes: { kind: probe, target: web }
faults:
  - { crash: each node, mtbf: { exponential: 30d }, repair: { exponential: 1h } }

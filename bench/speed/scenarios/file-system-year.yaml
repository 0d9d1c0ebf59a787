name: A year of a million blocks
duration: 1y
topology: { zones: [a, b, c] }
services:
  files: { kind: file-system, blocks: 1000000, instances: 1000 }
clients:
  probes: { kind: probe, target: files, every: 10s }
faults:
  - { wipe: each node, mtbf: { exponential: 25y }, repair: 2d }
  - { crash: each node, mtbf: { exponential: 1y }, repair: { lognormal: { median: 5min, p99: 2h } } }
  - { bit-rot: a random node, every: { exponential: 1d } }

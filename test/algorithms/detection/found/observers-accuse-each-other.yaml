name: A member with outdated rows of two observers that accuse each other learns their new rows
duration: 358.2s
warmup: 0s
runs: 1
seed: 3

topology:
  regions: { r: { zones: { a: { nodes: 3 } } } }
  links: { same-node: { latency: 0s }, same-zone: { latency: 600us } }
  node: { cores: 1, clock: { offset: 0s, drift: 0ppm } }

services:
  members: { kind: membership, detector: { phi-accrual: { monitoredBy: 1 } }, transport: stream }

faults:
  - { partition: n1, at: 0s, for: 11s }
  - { heal: all, at: 12s }

verify: { liveness: { after: 12s, within: 346.2s } }

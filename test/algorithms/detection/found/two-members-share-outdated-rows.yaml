name: Members that share outdated rows also gossip with the peers that those rows accuse
duration: 361.2s
warmup: 0s
runs: 1
seed: 2

topology:
  regions: { r: { zones: { a: { nodes: 4 } } } }
  links: { same-node: { latency: 0s }, same-zone: { latency: 1ms } }
  node: { cores: 1, clock: { offset: 0s, drift: 0ppm } }

services:
  members: { kind: membership, detector: { phi-accrual: { monitoredBy: 1 } }, transport: stream }

faults:
  - { partition: n1, at: 800ms }
  - { heal: all, at: 15s }

verify: { liveness: { after: 15s, within: 346.2s } }

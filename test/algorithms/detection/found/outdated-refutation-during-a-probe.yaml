name: "A missed probe confirms a suspicion, although an outdated refutation arrived during the probe"
duration: 411.2s
warmup: 0s
runs: 1
seed: 2034668493

topology:
  regions: { r: { zones: { a: { nodes: 4 } } } }
  links: { same-node: { latency: 0s }, same-zone: { latency: 600us } }
  node: { cores: 1, clock: { offset: 0s, drift: 0ppm } }

services:
  members: { kind: membership, detector: lifeguard }

faults:
  - { delay: all nodes, by: { uniform: 0s..2.536041s }, at: 10.006434s, for: 11s }
  - { crash: n2, at: 20.827413s, for: 1s }
  - { crash: n1, at: 20.828036s, for: 4s }
  - { partition: n1 and n2 and n3, at: 21.29896s }
  - { delay: n1, by: { uniform: 0s..7.816445s }, at: 22.252265s }
  - { heal: all, at: 40s }

verify: { liveness: { after: 40s, within: 371.2s } }

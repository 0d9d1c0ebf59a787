# Outdated rows of two isolated members formed a chain of accusations, of which only the first links were resolved.
name: a chain of outdated accusations is resolved to its end
duration: 367.487831s
warmup: 0s
runs: 1
seed: 3683784229
skipIdle: false

topology:
  regions: { r: { zones: { a: { nodes: 5 } } } }
  links: { same-node: { latency: 0s }, same-zone: { latency: { uniform: 1ms..5ms } } }
  node: { cores: 1, clock: { offset: 0s, drift: 0ppm } }

services:
  members: { kind: membership, detector: { phi-accrual: { window: 4, monitoredBy: 1 } } }

faults:
  - { crash: n1, at: 7.695752s, for: 15.238698s }
  - { isolate: n2, at: 11.115827s, for: 19.203831s }
  - { heal: all, at: 20.887831s }
  - { isolate: n3 and n4, at: 20.887831s }

verify: { liveness: { after: 20.887831s, within: 346.6s } }

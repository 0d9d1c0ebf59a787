duration: 660s
runs: 1
services:
  web:
    kind: pool
    instances: 2
    node: { cores: 1 }
    serviceTime: 20ms
    queue: { limit: 20 }
    startUp: { readiness: 1s }
    autoscaler: { horizontal: { cpu: 60% } }
    scaling: { min: 2, max: 20 }
clients:
  users: { target: web, arrivals: { schedule: [{ rate: 50/s }, { at: 60s, for: 180s, rate: 200/s }] }, retry: none }

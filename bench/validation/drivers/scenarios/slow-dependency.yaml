duration: 60s
runs: 3
services:
  web: { kind: pool, instances: 2, serviceTime: 1ms, calls: [{ target: api }] }
  api: { kind: pool, instances: 1, waitTime: 20ms, concurrency: 1000 }
clients:
  users: { target: web, arrivals: { poisson: 40/s }, retry: none }
faults: [{ delay: nodes of api, by: 190ms, at: 10s, for: 30s }]

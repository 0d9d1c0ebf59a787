duration: 60s
warmup: 5s
runs: 5
services:
  web: { kind: pool, instances: 3, waitTime: 20ms, concurrency: 100 }
clients:
  users: { target: web, arrivals: { poisson: 30/s }, retry: none, sharedConnection: {} }
faults: [{ crash: web-2, at: 10s, for: 30s }]

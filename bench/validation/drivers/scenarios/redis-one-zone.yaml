duration: 30s
runs: 20
topology:
  zones: [a]
services:
  db: { kind: replicated-store, product: redis-sentinel, instances: 3, settings: { down-after-milliseconds: 5000 } }
clients:
  users: { target: db, from: zone a, arrivals: { poisson: 20/s }, mix: { write: 100% }, retry: none }
faults: [{ crash: leader of db, at: 10s }]
warmup: 5s

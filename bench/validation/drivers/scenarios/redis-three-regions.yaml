duration: 60s
runs: 5
topology:
  regions: { ra: { zones: [a] }, rb: { zones: [b] }, rc: { zones: [c] } }
  links: { round-trips: { ra: { rb: 40ms, rc: 40ms }, rb: { rc: 40ms } } }
services:
  db: { kind: replicated-store, product: redis-sentinel, instances: 3, settings: { down-after-milliseconds: 5000 } }
clients:
  users: { target: db, from: zone a, arrivals: { poisson: 20/s }, mix: { write: 100% }, retry: none }
faults: [{ crash: leader of db, at: 10s }]

duration: 60s
runs: 5
topology:
  regions: { ra: { zones: [a] }, rb: { zones: [b] }, rc: { zones: [c] } }
  links: { round-trips: { ra: { rb: 40ms, rc: 80ms }, rb: { rc: 80ms } } }
services:
  db: { kind: replicated-store, product: etcd, instances: 3, operations: [{ at: 0s, transfer-leadership: db-1 }] }
clients:
  users: { target: db, from: zone b, arrivals: { poisson: 10/s }, mix: { write: 100% } }
faults: []

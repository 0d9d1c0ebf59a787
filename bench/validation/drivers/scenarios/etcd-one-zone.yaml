duration: 60s
runs: 5
topology:
  zones: [b]
services:
  db: { kind: replicated-store, product: etcd, instances: 3, operations: [{ at: 0s, transfer-leadership: db-1 }] }
clients:
  users: { target: db, from: zone b, arrivals: { poisson: 10/s }, mix: { write: 100% } }
faults: [{ crash: db-3, at: 10s, for: 30s }]

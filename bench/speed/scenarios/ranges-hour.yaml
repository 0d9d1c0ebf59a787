name: An hour of 1,000 ranges on 100 nodes
duration: 1h
runs: 1
topology: { zones: [a, b, c] }
services:
  db: { kind: sharded-store, ranges: 1000, instances: 100 }
clients:
  users: { target: db, arrivals: { poisson: 1000/s }, keys: { uniform: 100000 } }

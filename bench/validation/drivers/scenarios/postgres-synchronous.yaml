duration: 60s
runs: 3
topology:
  regions: { ra: { zones: [a] }, rb: { zones: [b] } }
  links: { round-trips: { ra: { rb: 40ms } } }
services:
  db:
    kind: replicated-store
    replication: primary-backup
    instances: 2
    options: { acknowledge: synchronous, reads: any }
clients:
  users: { target: db, retry: none, arrivals: { poisson: 40/s }, mix: { read: 75%, write: 25% }, keys: { uniform: 2 } }
faults: []

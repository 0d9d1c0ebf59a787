duration: 180s
runs: 3
services:
  app:
    kind: pool
    instances: 1
    serviceTime: 1ms
    concurrency: 1000
    calls: [{ target: db, write: true, maxConnections: 10, dns: { ttl: 1ms, delay: 0s } }]
  db: { kind: replicated-store, replication: primary-backup, instances: 2, options: { acknowledge: asynchronous } }
clients:
  users: { target: app, arrivals: { poisson: 10/s }, retry: none }
faults: [{ crash: leader of db, at: 10s }]

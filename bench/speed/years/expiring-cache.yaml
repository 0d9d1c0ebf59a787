# 5.72 nines by request: 3.04 crashes a node x (10 s lb + 7 s web + 15 % misses and writes x 21 s db) = 61 s a year.
name: A cache whose entries expire
duration: 1y
topology: { zones: [a, b, c] }
services:
  lb: { kind: load-balancer, instances: 2, target: web, failover: 10s }
  web:
    kind: pool
    instances: 9
    concurrency: 200
    serviceTime: { lognormal: { median: 5ms, p99: 30ms } }
    healthChecks: { every: 2s }
    calls: [{ target: cache }, { target: cache, share: 1%, write: true }]
  cache:
    { kind: cache, instances: 3, origin: db, mode: look-aside, capacity: 50000, ttl: 5min, healthChecks: { every: 2s } }
  db: { kind: replicated-store, replication: primary-backup, instances: 3, options: { failureTimeout: 20s } }
clients:
  users:
    {
      target: lb,
      arrivals: { diurnal: { low: 400/s, high: 2000/s } },
      timeout: 2s,
      keys: { zipf: 0.99, count: 100000 },
    }
faults:
  - { crash: each node, mtbf: { exponential: 120d }, repair: 15min }
expect: [availability.requests >= 99.9997%, availability.requests <= 99.99987%]

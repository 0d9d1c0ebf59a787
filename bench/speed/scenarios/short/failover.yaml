# 40 % of the requests use db, and fail for 20 s of 600, which is 1.3 %.
name: failover
duration: 10min
topology: { zones: [a, b, c] }
services:
  lb: { kind: load-balancer, instances: 2, target: web }
  web:
    {
      kind: pool,
      instances: 6,
      concurrency: 500,
      serviceTime: { lognormal: { median: 8ms, p99: 40ms } },
      calls: [{ target: db, share: 33% }, { target: db, share: 10%, write: true }],
    }
  db: { kind: replicated-store, replication: primary-backup, instances: 2, options: { failureTimeout: 20s } }
clients:
  users: { target: lb, arrivals: { poisson: 1000/s }, timeout: 2s }
faults:
  - { crash: leader of db, at: 4min, for: 2min }
expect: [availability.requests >= 98.5%, availability.requests <= 98.9%]

# 5.76 nines by request: 3.04 crashes a node x (10 s lb + 7 s api + 1 s for the leader of orders) = 55 s a year.
name: A queue between an API and its workers
duration: 1y
topology: { zones: [a, b, c] }
services:
  lb: { kind: load-balancer, instances: 2, target: api, failover: 10s }
  api:
    {
      kind: pool,
      instances: 4,
      concurrency: 100,
      serviceTime: { exponential: 6ms },
      healthChecks: { every: 2s },
      calls: [{ target: orders }],
    }
  orders: { kind: queue, instances: 3 }
  worker:
    {
      kind: pool,
      instances: 4,
      concurrency: 16,
      serviceTime: { exponential: 15ms },
      consumes: orders,
      calls: [{ target: db, write: true }],
    }
  db: { kind: replicated-store, replication: primary-backup, instances: 2, options: { failureTimeout: 20s } }
clients:
  users: { target: lb, arrivals: { poisson: 300/s }, timeout: 2s }
faults:
  - { crash: each node, mtbf: { exponential: 120d }, repair: 15min }
expect: [availability.requests >= 99.99975%, availability.requests <= 99.99988%]

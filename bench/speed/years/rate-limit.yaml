# 5.93 nines by time: 2.03 crashes a node x 17 s + 0.5 zone outages x 5 s = 37 s a year. At most 30 % of the limit is used.
name: rate-limit
duration: 1y
topology: { zones: [a, b, c] }
services:
  lb: { kind: load-balancer, instances: 3, target: api, failover: 10s }
  api:
    {
      kind: pool,
      instances: 9,
      serviceTime: { lognormal: { median: 4ms, p99: 25ms } },
      concurrency: 200,
      rateLimit: 10000/s,
    }
clients:
  users: { target: lb, arrivals: { diurnal: { low: 1000/s, high: 3000/s } }, timeout: 2s }
  probes: { kind: probe, target: lb, every: 10s, timeout: 2s, retry: none }
faults:
  - { crash: each node, mtbf: { exponential: 180d }, repair: 20min }
  - { outage: a random zone, every: { exponential: 2y }, for: 1h }
expect: [availability.time >= 99.99984%, availability.time <= 99.99992%]

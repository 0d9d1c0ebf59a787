# About 5.8 nines by request: 3.04 crashes a balancer x 15 s + 1.5 zone outages x 5 s = 53 s a year. Two zones overlap less than once in 1,000 years.
name: A balancer that rules out reduced samples, 5,000 requests a second
duration: 1y
topology: { zones: [a, b, c] }
services:
  lb: { kind: load-balancer, instances: 3, target: api, failover: 15s, balancer: least-connections }
  api: { kind: pool, instances: 12, serviceTime: { exponential: 3ms }, concurrency: 500 }
clients:
  users: { target: lb, arrivals: { poisson: 5000/s }, timeout: 1s, retry: none }
  probes: { kind: probe, target: lb, every: 5s }
faults:
  - { crash: each node, mtbf: { exponential: 120d }, repair: 20min }
  - { outage: each zone, mtbf: { exponential: 2y }, repair: 1h }
expect: [availability.time >= 99.9998%, availability.time <= 99.99989%]

# 5.96 nines by time: 2.03 crashes a node x 17 s = 35 s a year.
name: one-repairer
duration: 1y
topology: { zones: [a, b, c] }
services:
  lb: { kind: load-balancer, instances: 3, target: api, failover: 10s }
  api: { kind: pool, instances: 9, serviceTime: { exponential: 10ms }, concurrency: 100 }
clients:
  users: { target: lb, arrivals: { poisson: 1000/s }, timeout: 2s }
  probes: { kind: probe, target: lb, every: 10s, timeout: 2s, retry: none }
faults:
  - { crash: each node, mtbf: { exponential: 180d }, repair: 2h, repairConcurrency: 1 }
expect: [availability.time.ci95.lo >= 99.99985%]

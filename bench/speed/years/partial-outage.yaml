# 4.83 nines by time and by request: 5.2 bad releases x 3 % x 1800 s + 12.2 balancer crashes x 15 s = 463 s a year.
name: Bad releases of an autoscaled service
duration: 1y
services:
  lb: { kind: load-balancer, instances: 2, target: web, failover: 30s }
  web:
    kind: pool
    instances: 4
    serviceTime: { exponential: 10ms }
    concurrency: 100
    autoscaler: { horizontal: { cpu: 50% } }
    scaling: { min: 4, max: 6 }
    releases: [{ at: 34h, every: 1w, strategy: rolling, bad: { chance: 10%, errors: 3%, revertAfter: 30min } }]
clients:
  users: { target: lb, arrivals: { poisson: 500/s }, timeout: 1s, retry: none }
  probes: { kind: probe, target: lb, every: 10s, timeout: 1s, retry: none }
faults:
  - { crash: each node of lb, mtbf: { exponential: 60d }, repair: 10min }
seed: 3
expect: [availability.time <= 99.9989%, availability.time >= 99.998%]

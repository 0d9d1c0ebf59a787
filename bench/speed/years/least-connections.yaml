# 20 to 23 s a year by time: 2.03 crashes of a balancer x 10 s. A dead server is hardly chosen.
name: autoscaled-least
duration: 1y
topology: { zones: [a, b, c] }
services:
  lb: { kind: load-balancer, instances: 2, target: web, failover: 10s, balancer: least-connections }
  web:
    kind: pool
    instances: 6
    serviceTime: { lognormal: { median: 8ms, p99: 50ms } }
    concurrency: 100
    autoscaler: { horizontal: { cpu: 50% } }
    scaling: { min: 4, max: 20 }
clients:
  users: { target: lb, arrivals: { diurnal: { low: 500/s, high: 2000/s } }, timeout: 2s }
  probes: { kind: probe, target: lb, every: 10s, timeout: 2s, retry: none }
faults:
  - { crash: each node, mtbf: { exponential: 180d }, repair: 20min }
expect: [availability.time >= 99.9999113%, availability.time <= 99.9999493%]

# 4.96 nines by time: 52 releases x 5 % bad x 20 % errors x 600 s + 2.03 crashes a node x 17 s = 347 s a year.
name: autoscaler-releases
duration: 1y
topology: { zones: [a, b, c] }
services:
  lb: { kind: load-balancer, instances: 2, target: web, failover: 10s }
  web:
    kind: pool
    instances: 4
    serviceTime: { lognormal: { median: 10ms, p99: 60ms } }
    concurrency: 100
    autoscaler: { horizontal: { cpu: 50% } }
    scaling: { min: 4, max: 14 }
    releases: [{ at: 34h, every: 1w, strategy: rolling, bad: { chance: 5%, errors: 20%, revertAfter: 10min } }]
clients:
  users: { target: lb, arrivals: { diurnal: { low: 300/s, high: 1500/s } }, timeout: 2s, retry: none }
  probes: { kind: probe, target: lb, every: 10s, timeout: 2s, retry: none }
faults:
  - { crash: each node, mtbf: { exponential: 180d }, repair: 20min }
expect: [availability.time >= 99.9985%, availability.time <= 99.9992%]

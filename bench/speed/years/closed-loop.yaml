# 34.5 s a year by time: 2.03 crashes a node x (10 s for the balancers + 7 s for the servers).
name: closed-loop
duration: 1y
topology: { zones: [a, b, c] }
services:
  lb: { kind: load-balancer, instances: 2, target: web, failover: 10s }
  web: { kind: pool, instances: 6, serviceTime: { exponential: 8ms }, concurrency: 100 }
clients:
  users: { target: lb, concurrency: 5000, think: { exponential: 5s }, timeout: 2s }
  probes: { kind: probe, target: lb, every: 10s, timeout: 2s, retry: none }
faults:
  - { crash: each node, mtbf: { exponential: 180d }, repair: 20min }
expect: [availability.time >= 99.9998637%, availability.time <= 99.9999144%]

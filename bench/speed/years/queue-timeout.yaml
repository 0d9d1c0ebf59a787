# 5.93 nines by time: 2.03 crashes a node x 17 s + 0.5 zone outages x 5 s = 37 s a year. At 33 % CPU no request waits 500 ms.
name: queue-timeout
duration: 1y
topology: { zones: [a, b, c] }
services:
  lb: { kind: load-balancer, instances: 3, target: app, failover: 10s }
  app:
    {
      kind: pool,
      instances: 9,
      serviceTime: { exponential: 12ms },
      concurrency: 8,
      queue: { limit: 200, timeout: 500ms },
    }
clients:
  users: { target: lb, arrivals: { poisson: 1000/s }, timeout: 2s }
  probes: { kind: probe, target: lb, every: 10s, timeout: 2s, retry: none }
faults:
  - { crash: each node, mtbf: { exponential: 180d }, repair: 20min }
  - { outage: a random zone, every: { exponential: 2y }, for: 1h }
expect: [availability.time >= 99.99984%, availability.time <= 99.99991%]

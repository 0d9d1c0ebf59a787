# 6.45 nines by time: 2.03 crashes a balancer x 5 s + 0.5 zone outages x 2.2 s = 11.3 s a year. A dead server is hardly ever chosen.
name: A mesh with outlier ejection
duration: 1y
topology: { zones: [a, b, c] }
services:
  lb:
    { kind: load-balancer, instances: 3, target: api, failover: 5s, balancer: envoy-least-request, outlierEjection: {} }
  api:
    {
      kind: pool,
      instances: 24,
      serviceTime: { exponential: 3ms },
      concurrency: 200,
      releases: [{ at: 34h, every: 1w, strategy: rolling }],
    }
clients:
  users: { target: lb, arrivals: { poisson: 10000/s }, timeout: 1s }
  probes: { kind: probe, target: lb, every: 10s, timeout: 1s, retry: none }
faults:
  - { crash: each node, mtbf: { exponential: 180d }, repair: 20min }
  - { outage: a random zone, every: { exponential: 2y }, for: 1h }

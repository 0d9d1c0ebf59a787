# Each of 200 callers checks each of 200 servers every 2 s.
name: Two tiers with health checks
duration: 1min
runs: 1
topology: { zones: [a, b, c] }
services:
  web:
    {
      kind: pool,
      instances: 200,
      concurrency: 100,
      serviceTime: { exponential: 20ms },
      healthChecks: { every: 2s },
      calls: [{ target: app }],
    }
  app:
    {
      kind: pool,
      instances: 200,
      serviceTime: { exponential: 20ms },
      balancer: least-connections,
      healthChecks: { every: 2s },
    }
clients:
  users: { target: web, arrivals: { poisson: 1000/s }, timeout: 1s }
faults:
  - { crash: app-1, at: 20s, for: 20s }

# A small run whose loss takes many experiments.
runs: 1
name: small-experiments
duration: 3min
topology: { zones: [a, b, c] }
services:
  gw:
    {
      kind: pool,
      instances: 3,
      concurrency: 500,
      serviceTime: 1ms,
      healthChecks: { every: 2s },
      calls:
        [
          { target: s0, share: 50.00% },
          { target: s1, share: 50.00% },
          { target: s2, share: 50.00% },
          { target: s3, share: 50.00% },
        ],
    }
  s0: { kind: pool, instances: 3, serviceTime: { exponential: 5ms }, healthChecks: { every: 2s } }
  s1: { kind: pool, instances: 3, serviceTime: { exponential: 5ms }, healthChecks: { every: 2s } }
  s2: { kind: pool, instances: 3, serviceTime: { exponential: 5ms }, healthChecks: { every: 2s } }
  s3: { kind: pool, instances: 3, serviceTime: { exponential: 5ms }, healthChecks: { every: 2s } }
clients:
  users: { target: gw, arrivals: { poisson: 100/s }, timeout: 1s }
faults:
  - { crash: s0-1, at: 1min, for: 30s }

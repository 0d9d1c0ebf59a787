name: sentinel-5s-isolate
duration: 48s
runs: 20
topology: { nodes: 3 }
services:
  db:
    kind: replicated-store
    product: redis-sentinel
    settings: configs/sentinel-5s.conf
clients:
  writer:
    {
      kind: probe,
      target: db,
      every: 100ms,
      timeout: 1s,
      attemptTimeout: 1s,
      retry: { attempts: 2, backoff: 1ms..1ms },
    }
faults: [{ partition: [leader of db and writer@a, rest], every: { uniform: 10s..11s }, limit: 1, for: 15s }]

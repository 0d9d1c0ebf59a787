name: sentinel-5s-switchover
duration: 38s
runs: 20
topology: { nodes: 3 }
services:
  db:
    kind: replicated-store
    product: redis-sentinel
    settings: configs/sentinel-5s.conf
    operations: [{ at: 10s, transfer-leadership: n2 }]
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

name: patroni-default-isolate
duration: 65s
runs: 20
topology: { nodes: 3 }
services:
  db:
    kind: replicated-store
    product: patroni
    settings: configs/patroni-default.yaml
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
faults: [{ partition: [leader of db and writer@a, rest], every: { uniform: 10s..20s }, limit: 1 }]

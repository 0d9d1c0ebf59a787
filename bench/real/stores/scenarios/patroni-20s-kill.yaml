name: patroni-20s-kill
duration: 34s
runs: 20
topology: { nodes: 3 }
services:
  db:
    kind: replicated-store
    product: patroni
    settings: configs/patroni-20s.yaml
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
faults: [{ kill: leader of db, every: { uniform: 10s..14s }, limit: 1 }]

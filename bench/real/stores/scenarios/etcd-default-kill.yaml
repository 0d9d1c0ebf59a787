name: etcd-default-kill
duration: 21s
runs: 20
topology: { nodes: 3 }
services:
  db:
    kind: replicated-store
    product: etcd
    settings: configs/etcd-default.yaml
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
faults: [{ kill: leader of db, every: { uniform: 10s..11s }, limit: 1 }]

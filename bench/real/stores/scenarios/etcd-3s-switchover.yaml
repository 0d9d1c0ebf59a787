name: etcd-3s-switchover
duration: 19s
runs: 20
topology: { nodes: 3 }
services:
  db:
    kind: replicated-store
    product: etcd
    settings: configs/etcd-3s.yaml
    # Between two writes, as in the trials.
    operations: [{ at: 10025ms, transfer-leadership: n2 }]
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

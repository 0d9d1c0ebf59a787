name: sentinel-1s-long-unlink
duration: 35s
runs: 20
services:
  db:
    kind: replicated-store
    product: redis-sentinel
    settings: configs/sentinel-1s.conf
    instances: 3
    sentinels: 3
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
faults:
  - { partition: [db-1, db-2 and db-3], at: 10s }
  - { kill: db-1, at: 25s }

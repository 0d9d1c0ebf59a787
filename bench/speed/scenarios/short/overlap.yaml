# The disk swap with the kernel panic causes 80 % of the loss, and the bad memory 20 %.
name: overlap
duration: 8min
runs: 1
topology: { zones: [a, b, c] }
services:
  api:
    {
      kind: pool,
      instances: 3,
      concurrency: 1000,
      serviceTime: 3ms,
      healthChecks: { every: 2s },
      calls: [{ target: db, share: 30%, write: true }],
    }
  db: { kind: replicated-store, consensus: raft, instances: 3 }
clients:
  users: { target: api, arrivals: { poisson: 300/s }, timeout: 1s }
faults:
  - { name: disk swap, stop: db-1, at: 1min, for: 3min }
  - { name: kernel panic, crash: db-2, at: 2min, for: 30s }
  - { name: bad memory, crash: api-1, at: 6min, for: 1min }

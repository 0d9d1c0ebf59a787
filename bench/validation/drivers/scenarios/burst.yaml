duration: 70s
warmup: 5s
runs: 5
services:
  web: { kind: pool, instances: 2, waitTime: 0.2s, concurrency: 4 }
clients:
  users:
    {
      target: web,
      arrivals: { schedule: [{ rate: 20/s }, { at: 10s, for: 10s, rate: 80/s }] },
      timeout: 2s,
      retry: none,
    }

duration: 220s
warmup: 5s
runs: 3
services:
  api: { kind: pool, instances: 1, serviceTime: 100us, calls: [{ target: jobs }] }
  jobs:
    kind: queue
    instances: 1
    objective: 99% within 5s
    prefetch: 100
    ackTimeout: 30min
    retryDelay: 1ms
    maxDeliveries: 21
    capacity: 100000
    whenFull: block
  worker: { kind: pool, instances: 2, waitTime: 100ms, concurrency: 100, consumes: jobs }
clients:
  users: { target: api, arrivals: { poisson: 20/s } }
faults: [{ kill: worker-2, at: 10s }]

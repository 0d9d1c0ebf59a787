name: No faults
duration: 2s
warmup: 0s
runs: 1
services: { web: { kind: pool, instances: 2, serviceTime: 1ms } }
clients: { users: { target: web, arrivals: { constant: 50/s } } }

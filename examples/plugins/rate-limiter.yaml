name: A rate limiter in front of a pool
description: >-
  Two servers admit 10 requests a second each, and users send 25. Load the kind with
  --plugin examples/plugins/rate-limiter.ts
duration: 1min
warmup: 5s

services:
  gate: {kind: rate-limiter, instances: 2, rate: 10/s, calls: [{target: web}]}
  web: {kind: pool, instances: 2, serviceTime: 20ms}

clients:
  users: {target: gate, arrivals: {poisson: 25/s}, retry: {attempts: 1}}

expect:
  - rateLimiter.gate.admitted <= 21/s

compare:
  vary: {services.gate.rate: [10/s, 20/s]}

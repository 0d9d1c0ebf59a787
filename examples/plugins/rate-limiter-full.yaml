name: A rate limiter that starts with a full bucket
description: A quick restart lets it admit more than its limit. Load the kind with --plugin examples/plugins/rate-limiter.ts
duration: 30s

services:
  gate: { kind: rate-limiter, instances: 2, rate: 5/s, start: full }

clients:
  users: { target: gate, arrivals: { poisson: 25/s }, retry: { attempts: 1 } }

name: Does a queue with failing consumers match M/M/3 theory?
description: >
  Three consumers with one slot each take Poisson messages from one broker, and fail and return independently. A message's time is drawn
  for each delivery, so the system is the M/M/3 queue with failing servers.
duration: 100min
warmup: 5min
controlPlane: off

services:
  jobs:
    kind: queue
    instances: 1
    options: {heartbeatInterval: 5s, electionTimeout: 20s..40s}
    ackTimeout: 10min
  worker: {kind: pool, instances: 3, concurrency: 1, waitTime: {exponential: 3s}, startUp: {readiness: 0s}, consumes: jobs}

clients:
  producers: {target: jobs, arrivals: {poisson: 0.5/s}}

faults:
  - {kill: each node of worker, mtbf: {exponential: 2min}, repair: {exponential: 30s}}

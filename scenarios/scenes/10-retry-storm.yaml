name: A retry storm
description: >-
  Four servers are slower than usual for two seconds. Clients time out and retry, so the servers work on requests that
  have already been abandoned, and the queues stay long after the cause is gone.
duration: 15s
warmup: 2s
runs: 1
seed: 1

topology:
  nodes: 4
  node: {cores: 1}

services:
  web: {kind: pool, serviceTime: {exponential: 40ms}, queue: 1000, balancer: power-of-two}

clients:
  users:
    target: web
    arrivals: {poisson: 60/s}
    keys: {uniform: 1000}
    timeout: 2s
    attemptTimeout: 400ms
    retry: {attempts: 4, backoff: 10ms..50ms, budget: unlimited}

faults:
  - {slow-cpu: nodes of web, factor: 4, at: 2s, for: 2s}

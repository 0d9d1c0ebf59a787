name: An autoscaler that flaps
description: >-
  The load is steady, and three or four servers would be enough. But the autoscaler's metrics are delayed and new
  servers arrive later still, so it adds too many, removes them again, and repeats the cycle.
duration: 2min
warmup: 0s
runs: 1
seed: 1

topology:
  nodes: 8
  node: {cores: 1}

services:
  web:
    kind: pool
    serviceTime: {exponential: 200ms}
    queue: 1000
    balancer: least-connections
    initial: 2
    drain: 2s
    startUp: {readiness: 1s}
    autoscaler: {queue-length: {target: 2, downWindow: 0s}}
    scaling:
      min: 1
      max: 8
      every: 2s
      metrics: {every: 2s, window: 2s, delay: 3s}
      pools: [{name: machines, nodes: n1..n8, provisioning: 6s}]

clients:
  users: {target: web, arrivals: {poisson: 14/s}, keys: {uniform: 1000}, timeout: 5s}

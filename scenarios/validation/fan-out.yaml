name: A fan-out
description: >-
  Each request calls 20 servers at once. Each call needs an exponential service time with a mean of 10 ms, and never
  waits for a core. The latency of a request is therefore an order statistic of 20 exponential times. The validation
  sets how many answers it waits for. The network takes no time.
duration: 1min
warmup: 1s
runs: 1
seed: 1

topology:
  links: {same-node: {latency: 0s}, same-rack: {latency: 0s}, same-zone: {latency: 0s}}
  node: {cores: 16, clock: {drift: 0ppm}}

services:
  root: {kind: pool, instances: 1, serviceTime: 1us, calls: [{target: leaf, count: 20, waitFor: 20}]}
  leaf: {kind: pool, instances: 20, serviceTime: {exponential: 10ms}, balancer: round-robin}

clients:
  users: {target: root, concurrency: 1, retry: none}

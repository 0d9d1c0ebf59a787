name: Shortest remaining processing time
description: >-
  One server is 50 % busy, and its service times are exponential with a mean of 100 ms. First in, first out would give a
  mean response time of 100 ms / (1 − 0.5) = 200 ms. With SRPT, the formula of Schrage and Miller gives 142.5 ms, and
  the network adds 0.5 ms.
duration: 2h
warmup: 1min
runs: 2

services:
  web: {kind: pool, instances: 1, node: {cores: 1}, serviceTime: {exponential: 100ms}, queue: srpt}

clients:
  users: {target: web, arrivals: {poisson: 5/s}, timeout: 1min, retry: none}

expect:
  - latency.users.call.mean > 138ms
  - latency.users.call.mean < 148ms
  - policies.web.preemptions > 0

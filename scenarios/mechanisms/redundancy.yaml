name: Two copies of each request
description: >-
  Each request goes to two of 20 servers, which are 50 % busy, and the first answer cancels the other copy even while it
  is served. The times of the copies are independent, with a mean of 1 s. The closed form of redundancy-d gives a mean
  response time of 0.785 s, where one copy would take 2 s.
duration: 1h
warmup: 1min
runs: 2

services:
  web: {kind: pool, instances: 20, waitTime: {exponential: 1s}, concurrency: 1, balancer: random}

clients:
  users:
    target: web
    arrivals: {poisson: 10/s}
    timeout: 1min
    retry: none
    hedge: {after: 1us, budget: 100%, cancel: in-service}

expect:
  - latency.users.call.mean > 765ms
  - latency.users.call.mean < 810ms

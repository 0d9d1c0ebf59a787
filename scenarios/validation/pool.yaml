name: A pool of servers
description: >-
  Requests arrive at a pool as a Poisson process, and each needs an exponential service time with a mean of 10 ms. One
  server is an M/M/c queue, servers behind a random balancer are independent M/M/1 queues, and the least loaded of d
  servers is the supermarket model. The validation sets the servers, cores, balancer and rate, and measures the
  clients' latencies. The network takes no time.
duration: 1h
warmup: 30s
runs: 1
seed: 1

topology:
  nodes: 1
  links: {same-node: {latency: 0s}, same-rack: {latency: 0s}, same-zone: {latency: 0s}}
  node: {cores: 1, clock: {drift: 0ppm}}

services:
  web: {kind: pool, serviceTime: {exponential: 10ms}, queue: {limit: 1000000}, balancer: random, startUp: {readiness: 0s}, balancers: {discovery: 0s}}

clients:
  users: {target: web, arrivals: {poisson: 80/s}, keys: {uniform: 1000}, timeout: 1h, retry: {attempts: 1}}

name: A queue with one machine
description: >-
  Requests arrive at a store with one replica as a Poisson process, and each needs an exponential service time with a
  mean of 10 ms. This is an M/M/c queue, whose waiting time has a closed form. The validation sets the cores and the
  rate, and measures the clients' latencies. The network takes no time.
duration: 1h
warmup: 30s
runs: 1
seed: 1

topology:
  nodes: 1
  links: {same-node: {latency: 0s}, same-rack: {latency: 0s}, same-zone: {latency: 0s}}
  node: {cores: 1, clock: {drift: 0ppm}}

services:
  store:
    kind: replicated-store
    consensus: raft
    cpu: {request: {exponential: 10ms}, message: 0s}
    queueLimit: 1000000
    options: {electionTimeout: 1s..2s, heartbeatInterval: 100ms}

clients:
  web:
    target: store
    arrivals: {poisson: 80/s}
    mix: {read: 100%}
    keys: {uniform: 1}
    timeout: 1h
    retry: {attempts: 1}

name: Overload
description: >-
  Writes arrive in bursts at nearly twice the capacity of the leader's CPU. The queue fills within a quarter of a
  second and stays full. Admitted requests wait about 400 ms, the others are rejected, and a few are retried until the
  budget runs out. Four writes in ten are lost, and the store recovers at once between bursts. Probes retry for up to
  a second, so availability by time shows none of this; look at availability by request.
duration: 3min
runs: 6
seed: 1

topology:
  nodes: 3
  node: {cores: 1}

services:
  store:
    kind: replicated-store
    consensus: raft
    cpu: {request: {exponential: 1ms}, message: 50us}
    queueLimit: 200

clients:
  probes: {kind: probe, target: store, every: 250ms, timeout: 1s}
  web:
    target: store
    arrivals: {on-off: {rate: 1500/s, on: 10s, off: 20s}}
    mix: {write: 100%}
    keys: {uniform: {count: 1000}}
    timeout: 1s
    retry: {attempts: 3, backoff: 50ms..1s, budget: 10%}

expect:
  - violations == 0
  - availability.requests < 99%
  - availability.requests > 30%

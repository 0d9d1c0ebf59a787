name: A retry storm
description: >-
  Ten servers at 70 % load become three times slower for ten seconds. Requests time out, and clients make up to four
  attempts. Does the service recover when the servers are back at full speed?
duration: 60s
warmup: 10s
runs: 5
seed: 1

topology:
  nodes: 10
  node: {cores: 1}

services:
  web: {kind: pool, serviceTime: {exponential: 10ms}, queue: 10000, balancer: power-of-two}

clients:
  users:
    target: web
    arrivals: {poisson: 700/s}
    keys: {uniform: 10000}
    timeout: 3s
    attemptTimeout: 500ms
    retry: {attempts: 4, backoff: 20ms..200ms, budget: unlimited}

faults:
  - {slow-cpu: each node, factor: 3, at: 15s, for: 10s}

compare:
  vary:
    clients.users.retry:
      label: clients
      values: {no retries: {attempts: 1}, three retries: {attempts: 4, budget: unlimited}, budget: {attempts: 4, budget: 10%}}
    services.web.dropExpired: {label: stale requests, values: {served: false, dropped: true}}
    services.web.circuitBreaker:
      label: failures
      values: {no breaker: {minimum: 1000000}, breaker: {failures: 50%, window: 5s, open: 2s, probes: 5}}
  metrics: [availability.requests, pools.web.goodput, pools.web.lateShare, pools.web.retryShare]
  text: |-
    The trigger lasts ten of the sixty seconds. Without retries, about ten seconds of requests are lost, and then the
    service recovers.

    With four attempts and no retry budget, the servers are back at full speed after 25 s, but almost no request
    succeeds for the rest of the run. Attempts time out in the queue and are retried, so more work arrives than the
    servers can do. lateShare shows that they work on requests that have already timed out. The overload sustains
    itself after its trigger is gone: this is a metastable failure.

    A retry budget of 10 % does not prevent the storm, because the queue is full of expired requests, but it lets the
    storm end. Dropping queued requests whose client has timed out works best, with or without retries. A circuit
    breaker rejects requests until the queue has drained. That helps if nothing else is in place, but it also rejects
    requests that could have been served, so it does harm in combination with dropping expired requests.

    Literature: N. Bronson et al., "Metastable Failures in Distributed Systems", HotOS 2021. L. Huang et al.,
    "Metastable Failures in the Wild", OSDI 2022. M. Nygard, "Release It!", Pragmatic Bookshelf 2007 (circuit
    breaker).

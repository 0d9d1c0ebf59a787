name: A server that fails fast attracts the traffic
description: >-
  One of five servers has a bad version, which answers every request with an error at once. It has nothing in flight,
  so least-connections gives a good server a request only while that is idle. The four good servers then complete at
  most 4 / 500 ms = 8 of the 40 requests a second, 20 %. An idle one waits for at most five arrivals, so they complete
  at least 4 / 625 ms, 16 %. Without `takes` the bad server gets only its fifth, and 80 % succeed.
duration: 5min
runs: 2

services:
  web:
    kind: pool
    instances: 5
    waitTime: 500ms
    concurrency: 100
    balancer: least-connections
    startUp: {readiness: 0s}
    balancers: {discovery: 100ms}
    releases: [{at: 0s, strategy: {canary: {steps: [{share: 20%, for: 10min}]}}, bad: {errors: 100%, takes: 0s}}]

clients:
  users: {target: web, arrivals: {constant: 40/s}, retry: none}

expect:
  - availability.requests > 16%
  - availability.requests < 20%

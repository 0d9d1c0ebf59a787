name: A health check takes all servers out at once
description: >-
  Requests do not need the feature flags, but the health check of web calls them. When flags is down for 2 min, all four
  servers fail their third check together. They return with their second good check, so the outage of web is one
  interval shorter: 115 s of 600 s, and 80.8 % of the requests succeed.
duration: 10min
runs: 2

services:
  web:
    kind: pool
    instances: 4
    serviceTime: 10ms
    healthChecks: {every: 5s, timeout: 1s, unhealthyAfter: 3, healthyAfter: 2, calls: [{target: flags}]}
  flags:
    kind: external
    latency: 20ms
    outages: [{at: 2min, for: 2min}]

clients:
  users: {target: web, arrivals: {constant: 20/s}, retry: none}

expect:
  - availability.requests > 80.5%
  - availability.requests < 81.2%

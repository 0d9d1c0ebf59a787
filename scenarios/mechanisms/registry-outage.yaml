name: Servers cannot start while the registry is down
description: >-
  The registry is down from 1 min to 5 min, which no request notices. At 2 min, two of three servers restart. Their pulls
  time out after 5 s, and pause for 10, 20, 40, 80 and 160 s, so the sixth succeeds after 335 s. Until they are back, after
  about 340 s, one server completes 10 of 20 requests a second. So 10 × 340 of 20 × 600 requests are lost, and about 72 % succeed.
duration: 10min
runs: 2

services:
  web:
    kind: pool
    instances: 3
    node: {cores: 1}
    serviceTime: 100ms
    queue: 10
    startUp: {calls: [{target: registry, timeout: 5s}], backoff: 10s..5min}
  registry:
    kind: external
    latency: 2s
    duringOutage: timeout
    outages: [{at: 1min, for: 4min}]

clients:
  users: {target: web, arrivals: {constant: 20/s}, retry: none}

faults:
  - {kill: web-1 and web-2, at: 2min, for: 1s}

expect:
  - availability.requests > 71%
  - availability.requests < 72.5%

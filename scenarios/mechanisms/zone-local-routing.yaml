name: One zone is flooded
description: >-
  Requests stay in their caller's zone, as with trafficDistribution in Kubernetes. Zone a is offered 60 requests a
  second, and its two servers complete 2 / 50 ms = 40. The other zones get 5 each. So 50 of 70 requests succeed, 71.4 %.
  The mean CPU use is (100 % + 2 × 12.5 %) / 3 = 41.7 %, which is below the autoscaler's target, so it adds no server.
duration: 5min
warmup: 10s
runs: 2

topology: {zones: [a, b, c]}

services:
  web:
    kind: pool
    instances: 6
    node: {cores: 1}
    serviceTime: 50ms
    queue: 10
    balancer: {nearest: {by: zone}}
    autoscaler: {horizontal: {cpu: 60%}}
    scaling: {min: 6, max: 18}

clients:
  flood: {target: web, from: [a], arrivals: {constant: 60/s}, retry: none}
  others: {target: web, from: [b, c], arrivals: {constant: 10/s}, retry: none}

expect:
  - availability.requests > 71.2%
  - availability.requests < 71.6%
  - pools.web.utilization > 41%
  - pools.web.utilization < 42.5%
  - pools.web.scalingDecisions == 0

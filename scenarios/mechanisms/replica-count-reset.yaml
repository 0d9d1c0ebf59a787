name: A manifest resets ten servers to two
description: >-
  After 1 min, a manifest with a replica count is applied, and after 3 min an operator corrects it. In between, two
  servers complete 20 of 60 requests a second. So 40 × 120 of 60 × 300 requests are lost, and 73.3 % succeed. The pool
  uses (10 × 3 min + 2 × 2 min) / 60 min = 0.567 server hours, and a little more while the surplus servers drain.
duration: 5min
warmup: 10s
runs: 2

services:
  web:
    kind: pool
    instances: 10
    node: {cores: 1}
    serviceTime: 100ms
    queue: 10
    startUp: {readiness: 0s}
    balancers: {discovery: 100ms}
    operations: [{at: 1min, scale: 2}, {at: 3min, scale: 10}]

clients:
  users: {target: web, arrivals: {constant: 60/s}, retry: none}

expect:
  - availability.requests > 73%
  - availability.requests < 73.7%
  - pools.web.serverHours > 0.566
  - pools.web.serverHours < 0.569

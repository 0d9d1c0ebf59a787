name: Can you beat the autoscalers?
description: >-
  A crowd is there at first, and two smaller groups come and go. When they do so differs from seed to seed.
  A request needs one second of CPU time, and a new server needs 30 seconds to start.
  Write an autoscaler that costs less than the others. It must answer 99 % of the requests within their ten seconds.
duration: 15min
warmup: 30s
runs: 16
seed: 1

topology: {nodes: 16, node: {cores: 1}}

services:
  web:
    kind: pool
    serviceTime: {gamma: {shape: 4, scale: 250ms}}
    balancer: least-connections
    dropExpired: true
    initial: 16
    autoscaler: {horizontal: {cpu: 40%, downWindow: 1min}}
    scaling:
      min: 1
      max: 16
      every: 10s
      metrics: {every: 10s, window: 20s, delay: 5s}
      pools: [{name: machines, nodes: n1..n16, provisioning: 30s, price: 1}]

clients:
  users: {target: web, arrivals: {poisson: 2/s}, timeout: 10s, retry: none}
  crowd:
    target: web
    arrivals: {on-off: {rate: 9/s, on: {exponential: 4min}, off: 1d}}
    timeout: 10s
    retry: none
  east:
    target: web
    arrivals: {on-off: {rate: 1.5/s, on: {exponential: 2min}, off: {exponential: 4min}}}
    timeout: 10s
    retry: none
  west:
    target: web
    arrivals: {on-off: {rate: 1.5/s, on: {exponential: 2min}, off: {exponential: 4min}}}
    timeout: 10s
    retry: none

expect: [availability.requests >= 99%]

compare:
  vary:
    services.web.autoscaler:
      values:
        CPU at 40 %: {horizontal: {cpu: 40%, downWindow: 1min}}
        CPU at 55 %: {horizontal: {cpu: 55%, downWindow: 1min}}
        CPU at 85 %: {horizontal: {cpu: 85%, downWindow: 1min}}
        Queue length: {queue-length: {target: 1, downWindow: 1min}}
  controls:
    services.web.scaling.pools.0.provisioning: {label: time to start a server, values: [5s, 30s, 1min]}
  metrics: [pools.web.cost, availability.requests]
  disqualify: true
  text: |-
    Spare servers buy the time that new ones need to start. A target for the CPU keeps the same share spare at every load,
    although a large pool needs a smaller share than a small one.

    The rate of requests says how many servers are needed even while the CPU is saturated. Add a margin to it, add more
    while requests are queued, and give servers back as soon as it falls.

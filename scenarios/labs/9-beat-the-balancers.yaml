name: Can you beat the balancers?
description: >-
  Of eight servers, n1 and n2 are always slow. From second 15 on, n3 is slow too, for 15 seconds.
  Write a balancer with a lower mean latency than the others. It must answer 99.5 % of the requests.
duration: 40s
warmup: 2s
runs: 8
seed: 1

topology: {nodes: 8, node: {cores: 1}}

services:
  web: {kind: pool, serviceTime: {gamma: {shape: 4, scale: 25ms}}, queue: 20, balancer: least-connections}

clients:
  users: {target: web, arrivals: {poisson: 30/s}, timeout: 30s, retry: none}

faults:
  - {slow-cpu: n1 and n2, factor: 5, at: 0s, for: 1h}
  - {slow-cpu: n3, factor: 8, at: 15s, for: 15s}

expect: [availability.requests >= 99.5%]

compare:
  vary:
    services.web.balancer: [round-robin, power-of-two, least-connections, peak-ewma]
  controls:
    clients.users.arrivals.poisson: [10/s, 20/s, 30/s, 40/s]
  metrics: [latency.users.call.mean, availability.requests]
  disqualify: true
  text: |-
    An idle server is not always the best choice: a request is done sooner behind two others at a fast server than alone
    at a slow one. Estimate how long each server needs for a request, and multiply that by the requests that it would have.

    A server that you avoid gives you no new measurements. Try it again now and then, or you will never learn that n3 has
    recovered.

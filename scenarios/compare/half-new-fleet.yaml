name: Half of the fleet is new
description: >-
  Four of a shop's eight servers are replaced, one after another, by machines that are twice as fast. The balancer's
  weights are not updated.
duration: 12min
runs: 3
seed: 1

topology:
  nodes: 8
  node: {cores: 1}

services:
  web: {kind: pool, serviceTime: {exponential: 20ms}}

clients:
  users: {target: web, arrivals: {poisson: 300/s}, timeout: 2s, retry: {attempts: 1}}

maintenance:
  hardware: {at: 1min, nodes: n1..n4, takes: 30s, speed: 2}

expect:
  - violations == 0
  - changes.hardware.undone == 0%

compare:
  vary:
    services.web.balancer: [round-robin, power-of-two, least-connections, peak-ewma]
  metrics: [latency.users.call.p50, latency.users.call.p99]
  text: |-
    After the replacement the pool has 50 % more capacity, but round robin gains little: it still sends each server an
    eighth of the requests. The old servers are as busy as before and determine the tail latency, while the new ones
    are idle half of the time.

    The other balancers adapt without configuration. least-connections sees that the new servers have fewer in-flight
    requests, and power-of-two sees the same for two servers at a time. peak-ewma uses the measured latencies. Look at
    the p99 latency, which depends on the load of the old servers.

    Weights would work too, if an operator updated them with each replacement: see weighted-servers.

    Literature: M. Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing", IEEE TPDS 2001. S. Jenson,
    "Beyond Round Robin: Load Balancing for Latency", Linkerd 2016.

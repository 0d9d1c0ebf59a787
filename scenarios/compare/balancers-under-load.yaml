name: Balancers under load
description: >-
  Ten single-core servers handle requests that take 10 ms on average, and one balancer sees every request. The choice
  of server determines the queueing delay, and matters more as the utilisation rises.
duration: 20s
warmup: 10s
runs: 5
seed: 1

topology:
  nodes: 10
  node: {cores: 1}

services:
  web: {kind: pool, serviceTime: {exponential: 10ms}, queue: 100000, balancer: random}

clients:
  users: {target: web, arrivals: {poisson: 800/s}, keys: {uniform: 10000}, timeout: 30s, retry: {attempts: 1}}

compare:
  vary:
    services.web.balancer:
      - random
      - round-robin
      - threshold
      - join-idle-queue
      - peak-ewma
      - power-of-two
      - envoy-least-request
      - {power-of-d-choices: {d: 3}}
      - least-response-time
      - least-connections
      - join-shortest-queue
    clients.users.arrivals.poisson: {label: requests, values: 500/s..950/s:4}
  metrics: [latency.users.call.mean, latency.users.call.p99, pools.web.queueMean]
  text: |-
    Plot the mean latency against the request rate. All curves start near the service time of 10 ms and rise steeply
    as the rate approaches the capacity of 1000 requests per second. The balancers differ in how late the rise begins.

    A random choice makes ten independent queues, so requests wait at one server while another is idle. At 80 % load
    the mean is about 50 ms, as the M/M/1 formula 1/(μ − λ) predicts. Round robin makes the arrivals at each server
    more regular, and does better without inspecting any queue. Comparing two random servers (power of two) cuts the
    latency to less than half, and a third sample gains less than the second. Joining the shortest queue is best. A
    single least-connections balancer equals it, because it knows all requests.

    Join-idle-queue inspects no queue, since idle servers report themselves. It equals the best up to medium load, but
    degrades to random when few servers are idle. At 95 % load, power of two has the better p99.

    Literature: M. Mitzenmacher, "The Power of Two Choices in Randomized Load Balancing", IEEE TPDS 2001. N.
    Vvedenskaya, R. Dobrushin and F. Karpelevich, "Queueing System with Selection of the Shortest of Two
    Queues", Problems of Information Transmission 1996. W. Winston, "Optimality of the Shortest Line
    Discipline", Journal of Applied Probability 1977. Y. Lu et al., "Join-Idle-Queue", Performance Evaluation
    2011.

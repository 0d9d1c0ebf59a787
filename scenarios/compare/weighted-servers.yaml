name: Servers of unequal size
description: >-
  Two servers are four times as fast as the other four, so the pool has twelve times the capacity of a slow server. A
  balancer can be given weights, learn the speeds itself, or treat all servers as equal.
duration: 30s
warmup: 10s
runs: 5
seed: 1

topology:
  zones: {a: {nodes: 6}}
  nodes: {n1: {speed: 4}, n2: {speed: 4}}
  node: {cores: 1}

services:
  web: {kind: pool, serviceTime: {exponential: 10ms}, queue: 500, weights: {n1: 4, n2: 4}}

clients:
  users: {target: web, arrivals: {poisson: 800/s}, keys: {uniform: 10000}, timeout: 2s, retry: {attempts: 1}}

compare:
  vary:
    services.web.balancer:
      - random
      - weighted-random
      - round-robin
      - smooth-weighted-round-robin
      - maglev
      - least-connections
      - peak-ewma
      - history-weighted
    services.web.weights:
      label: weights
      values: {wrong: {n1: 1}, right: {n1: 4, n2: 4}}
  metrics: [availability.requests, latency.users.call.p99, latency.users.call.mean]
  text: |-
    At 800 requests a second the pool is two thirds utilised, but a sixth of that rate is a third more than a slow
    server can handle. A random choice ignores weights, so the two thirds of the requests that go to slow servers
    eventually fail, while the fast servers are two thirds idle. Balancers that rely on weights do no better while the
    weights are equal.

    With weights of 4 and 1, round robin (Envoy) balances the load. So does smooth weighted round robin (nginx), which
    also lowers the weight of failing servers. Weighted-random reaches the same shares on average, with a longer tail.
    Maglev distributes keys by weight, not requests.

    Three balancers work without correct weights. Least-connections sends more to the fast servers because they finish
    sooner, and improves further with weights. Peak-ewma learns from latencies and ignores weights. History-weighted
    learns from the last ten seconds, and has a long tail if the weights are wrong. Static weights help only as long
    as an operator keeps them correct.

    Literature: A. Walker, "An Efficient Method for Generating Discrete Random Variables with General
    Distributions", ACM TOMS 1977. D. Eisenbud et al., "Maglev", NSDI 2016. nginx, "Upstream: smooth weighted
    round-robin balancing", 2012.

name: Hedged requests
description: >-
  One request in a hundred hits a server pause, such as a garbage collection, and takes 100 ms longer. If a request is
  slow, the client may send a second copy to another server and use the first response.
duration: 40s
warmup: 10s
runs: 5
seed: 1

topology:
  nodes: 11
  node: {cores: 4}

services:
  web:
    kind: pool
    serviceTime: {lognormal: {median: 5ms, p99: 15ms}}
    hiccup: {chance: 1%, time: {uniform: 50ms..150ms}}
    balancer: least-connections

clients:
  users: {target: web, arrivals: {poisson: 1000/s}, keys: {uniform: 10000}, timeout: 2s, retry: {attempts: 1}}

compare:
  vary:
    clients.users.hedge:
      values:
        none: none
        after p95: {after: 95%, budget: 5%}
        after p99: {after: 99%, budget: 5%}
        after p50: {after: 50%, budget: 100%}
    clients.users.arrivals.poisson: {label: requests, values: [1000/s, 5000/s]}
  metrics: [latency.users.call.p999, latency.users.call.p99, latency.users.call.mean, pools.web.hedges]
  text: |-
    Without hedging, the p99.9 latency is the length of the pause. Hedging after the p95 latency adds 5 % more
    requests and cuts the p99.9 to a fifth, because both copies must now hit a pause. Hedging after the p99 adds
    little more than 1 % and gains nearly as much.

    Hedging half of all requests is better still while the servers have spare capacity. At 5000 requests a second it
    is harmful: the copies lengthen the queues, and the mean latency is 50 % higher than without hedging. So hedge
    late and with a budget. The copy needs the same work as the original, so hedging helps when the server is slow, as
    here, and not when the request itself is long.

    Literature: J. Dean and L. A. Barroso, "The Tail at Scale", Communications of the ACM 2013. A. Vulimiri et
    al., "Low Latency via Redundancy", CoNEXT 2013.

name: Balancers with stale views
description: >-
  Twenty servers run at 80 % load, and the balancers use the load that the servers report. Reports are periodic, so
  between two reports a balancer acts on stale information.
duration: 30s
warmup: 10s
runs: 5
seed: 1

topology:
  nodes: 20
  node: {cores: 1}

services:
  web:
    kind: pool
    serviceTime: {exponential: 10ms}
    queue: 100000
    balancer: random
    balancers: {instances: 4, poll: 0s}

clients:
  users: {target: web, arrivals: {poisson: 1600/s}, keys: {uniform: 10000}, timeout: 30s, retry: {attempts: 1}}

compare:
  vary:
    services.web.balancer:
      values:
        random: random
        threshold: {threshold: {load: reported}}
        power-of-two: {power-of-two: {load: reported}}
        power-of-ten: {power-of-d-choices: {d: 10, load: reported}}
        join-shortest-queue: join-shortest-queue
        power-of-two, own counts: {power-of-two: {load: in-flight}}
    services.web.balancers.poll: {label: time between reports, values: [0s, 10ms, 100ms, 1s, 10s]}
  metrics: [latency.users.call.mean, latency.users.call.p99, pools.web.queueMean]
  text: |-
    Plot the mean latency against the reporting interval. With fresh reports, sampling more servers is better, and
    joining the shortest queue is best. At 100 ms, ten times the service time, the order reverses. Every balancer
    sends all requests to the server that looked least loaded, until the next report, and then to another one. This is
    herding. The shortest queue is then worse than a random choice, and many times worse at intervals of a second or
    more.

    Two samples keep enough randomness. Power of two still beats random at 100 ms, and at the longest interval has
    about twice random's mean latency, while the shortest queue has 25 times.

    The last variant counts its own in-flight requests and needs no reports. It is unaffected by the interval,
    although each of the four balancers sees only a quarter of the traffic.

    Literature: M. Mitzenmacher, "How Useful Is Old Information?", IEEE TPDS 2000. M. Dahlin, "Interpreting
    Stale Load Information", IEEE TPDS 2000.

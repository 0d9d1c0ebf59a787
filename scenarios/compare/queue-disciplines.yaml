name: Queues under overload
description: >-
  For five seconds in every ten, requests arrive 50 % faster than the four servers can handle them. Clients time out
  after one second. Every fifth request has a high priority, which some queue disciplines use.
duration: 40s
warmup: 10s
runs: 5
seed: 1

topology:
  nodes: 4
  node: {cores: 1}

services:
  web: {kind: pool, serviceTime: {exponential: 10ms}, balancer: least-connections}

clients:
  ordinary:
    target: web
    arrivals: {on-off: {rate: 480/s, on: 5s, off: 5s}}
    keys: {uniform: 10000}
    priorities: {0: 100%}
    timeout: 1s
    retry: {attempts: 1}
  important:
    target: web
    arrivals: {on-off: {rate: 120/s, on: 5s, off: 5s}}
    keys: {uniform: 10000}
    priorities: {1: 100%}
    timeout: 1s
    retry: {attempts: 1}

compare:
  vary:
    services.web.queue:
      values:
        fifo: {discipline: fifo, limit: 10000}
        short fifo: {discipline: fifo, limit: 20}
        lifo: {discipline: lifo, limit: 10000}
        codel: {discipline: codel, limit: 10000}
        priority: {discipline: priority, limit: 10000}
    services.web.shedding:
      label: arrivals
      values: {all taken: {expectedWait: 1h}, shed: {expectedWait: 100ms, exempt: 1}}
  metrics: [availability.requests, latency.ordinary.call.p99, latency.important.call.p99, pools.web.lateShare]
  text: |-
    In a burst, six requests arrive for every four that can be served, so a third must fail under any discipline. An
    unbounded FIFO queue loses the most. Once the queueing delay exceeds the timeout, every response arrives too late
    (lateShare), and all the servers' work is wasted.

    A short queue rejects requests early and serves the rest in time. LIFO serves the newest request, whose client is
    still waiting; old requests starve, and much work is wasted on them after the burst. CoDel drops requests from the
    head once the delay has been above its target for an interval, which keeps delays short without a tuned limit. The
    priority queue serves important requests first: compare their p99 with that of the others, which do as badly as
    under FIFO.

    Load shedding rejects on arrival any normal request that would wait more than 100 ms. With it, nearly all
    disciplines give the same result.

    Literature: K. Nichols and V. Jacobson, "Controlling Queue Delay", ACM Queue 2012. B. Maurer, "Fail at
    Scale", ACM Queue 2015. H. Zhou et al., "Overload Control for Scaling WeChat Microservices", SoCC 2018.

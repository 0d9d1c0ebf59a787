name: What is the cheapest way to answer 99.9 % despite bursts?
description: >-
  One autoscaler runs with different CPU targets and minimum sizes. The load rises and falls twice an hour, with a
  sudden burst in between. Each setting has a cost and loses some requests.
duration: 1h
warmup: 10min
runs: 12
seed: 1

topology:
  nodes: 24
  node: {cores: 1}

services:
  web:
    kind: pool
    serviceTime: {exponential: 1s}
    queue: 1000
    balancer: least-connections
    autoscaler: {horizontal: {cpu: 90%}}
    scaling: {min: 14, max: 24, provisioning: 97s}

clients:
  users: {target: web, arrivals: {diurnal: {low: 1/s, high: 7/s, period: 30min, peak: 15min}}, keys: {uniform: 10000}, timeout: 10s, retry: {attempts: 1}}
  crowd: {target: web, arrivals: {on-off: {rate: 6/s, on: 2min, off: {exponential: 10min}}}, keys: {uniform: 10000}, timeout: 10s, retry: {attempts: 1}}

expect:
  - availability.requests > 99.9%

compare:
  vary:
    services.web.autoscaler.horizontal.cpu:
      label: CPU target
      values: [30%, 60%, 90%]
    services.web.scaling.min:
      label: Minimum servers
      values: [2, 10, 14]
  metrics: [cost.perYear, availability.requests]
  answerMetric: cost.perYear
  answer: >-
    A reserve of 14 servers with a high CPU target, for {90%, 14} a year. With 10 servers it takes a 30 % target, and
    {30%, 10}.
  claims:
    - "{90%, 14} is best"
    - "{availability.requests, 90%, 14} > 99.9%"
    - "{availability.requests, 30%, 10} > 99.9%"
    - "{availability.requests, 60%, 10} < 99.9%"
  text: |-
    Low targets keep more headroom and cost the most. High targets are cheaper but lose requests in a burst, because
    new servers take 97 s to arrive. Against sudden bursts, a permanent reserve is worth more than a low target. A low
    target gives headroom in proportion to the current load, so it gives the least during quiet hours.

    Literature: A. Gandhi et al., "AutoScale: Dynamic, Robust Capacity Management for Multi-Tier Data Centers",
    ACM TOCS 2012. B. Beyer et al., "Site Reliability Engineering", O'Reilly 2016, ch. 3 (embracing risk).

name: Against bursts, is a low CPU target or a reserve the better buy?
description: >-
  One autoscaler runs with different CPU targets and minimum sizes. The load rises and falls twice an hour, with a
  sudden burst in between. Each setting has a cost and loses some requests.
duration: 1h
warmup: 10min
runs: 5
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
    autoscaler: {horizontal: {cpu: 60%}}
    scaling: {min: 2, max: 24}

clients:
  users: {target: web, arrivals: {diurnal: {low: 1/s, high: 7/s, period: 30min, peak: 15min}}, keys: {uniform: 10000}, timeout: 10s, retry: {attempts: 1}}
  crowd: {target: web, arrivals: {on-off: {rate: 6/s, on: 2min, off: {exponential: 10min}}}, keys: {uniform: 10000}, timeout: 10s, retry: {attempts: 1}}

compare:
  vary:
    services.web.autoscaler.horizontal.cpu:
      label: CPU target
      values: [30%, 45%, 60%, 75%, 90%]
    services.web.scaling.min:
      label: Minimum servers
      values: [2, 6, 10, 14]
  metrics: [availability.requests, pools.web.cost]
  answer: >-
    A reserve. At least 14 servers with a 90 % target answer {90%, 14} for {pools.web.cost, 90%, 14}. At least 2 with
    a 45 % target answer {45%, 2} for {pools.web.cost, 45%, 2}.
  claims:
    - "{90%, 14} > {45%, 2}"
    - "{pools.web.cost, 90%, 14} < {pools.web.cost, 45%, 2}"
  text: |-
    Low targets keep more headroom and cost the most. High targets are cheaper but lose requests in a burst, because
    new servers take 90 s to arrive. Against sudden bursts, a permanent reserve is worth more than a low target. A low
    target gives headroom in proportion to the current load, so it gives the least during quiet hours.

    Literature: A. Gandhi et al., "AutoScale: Dynamic, Robust Capacity Management for Multi-Tier Data Centers",
    ACM TOCS 2012. B. Beyer et al., "Site Reliability Engineering", O'Reilly 2016, ch. 3 (embracing risk).

name: Cost against availability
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
    services.web.autoscaler.horizontal.cpu: {label: target, values: [30%, 45%, 60%, 75%, 90%]}
    services.web.scaling.min: {label: least servers, values: [2, 6, 10, 14]}
  metrics: [availability.requests, pools.web.cost]
  text: |-
    Look at the chart of availability against cost, in which each point is a pair of a target and a minimum size. Low
    targets keep more headroom and cost the most. High targets are cheaper but lose requests in the burst, because new
    servers take 90 s to arrive. The points that no other point beats in both metrics form the Pareto frontier.

    A minimum of fourteen servers with a target of 90 % is both cheaper and more available than a minimum of ten with
    60 %, or of two with 45 %. Against sudden bursts, a permanent reserve is worth more than a low target. A low
    target gives headroom in proportion to the current load, so it gives the least during quiet hours.

    Literature: A. Gandhi et al., "AutoScale: Dynamic, Robust Capacity Management for Multi-Tier Data Centers",
    ACM TOCS 2012. B. Beyer et al., "Site Reliability Engineering", O'Reilly 2016, ch. 3 (embracing risk).

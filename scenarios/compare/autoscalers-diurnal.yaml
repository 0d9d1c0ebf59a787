name: Autoscalers on a diurnal load
description: >-
  In a daily cycle that is shortened to two hours, the load rises from one request a second to twelve and falls again.
  Each request needs a core for one second. A machine takes 90 s to provision, and is paid for from the moment that it
  is requested.
duration: 2h
warmup: 2h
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
    initial: 20
    autoscaler: fixed
    scaling: {min: 2, max: 24}

clients:
  users:
    target: web
    arrivals: {diurnal: {low: 1/s, high: 12/s, period: 2h, peak: 1h}}
    keys: {uniform: 10000}
    timeout: 30s
    retry: {attempts: 1}

compare:
  vary:
    services.web.autoscaler:
      values:
        fixed: fixed
        horizontal: {horizontal: {cpu: 60%}}
        step-scaling: {step-scaling: {up: "70% +2, 85% +4", down: "45% -1", downCooldown: 1min, warmup: 2min}}
        target-tracking: {target-tracking: {cpu: 60%}}
        queue-length: {queue-length: {target: 1}}
        scheduled: {scheduled: {plan: "00:00 5; 00:15 9; 00:25 15; 00:38 20; 01:25 17; 01:35 11; 01:45 6; 02:00 5; 02:15 9; 02:25 15; 02:38 20; 03:25 17; 03:35 11; 03:45 6"}}
        predictive: {predictive: {cpu: 60%, season: 2h, step: 2min, horizon: 4min}}
  metrics: [pools.web.cost, latency.users.call.p99, availability.requests, latency.users.call.mean]
  text: |-
    Plot the cost against the p99 latency. A fixed pool of twenty servers, sized for the peak, is the most expensive
    and the fastest. The horizontal autoscaler of Kubernetes saves 30 % and is hardly slower: the load changes over an
    hour, machines arrive within two minutes, and the headroom of a 60 % target covers the gap. A schedule that is
    written for this load curve costs the same.

    Step scaling runs at a higher utilisation, which is cheaper and slower. Target tracking acts only after its metric
    has been high for three minutes. It saves about as much, and requests queue during the steepest rise. Scaling to
    one in-flight request per server saves as much again, because it keeps no headroom. The Holt–Winters forecast is
    the cheapest here, because it also anticipates the decline; its tail latency equals that of target tracking.

    No autoscaler is best in both metrics, so choose a point on the Pareto frontier.

    Literature: T. Lorido-Botran et al., "A Review of Auto-Scaling Techniques for Elastic Applications in Cloud
    Environments", Journal of Grid Computing 2014. A. Gandhi et al., "AutoScale: Dynamic, Robust Capacity
    Management for Multi-Tier Data Centers", ACM TOCS 2012.

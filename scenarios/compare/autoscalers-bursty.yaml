name: Autoscalers and a flash crowd
description: >-
  The load is two requests a second, plus a burst of ten more for five minutes in every 25. New machines take three
  minutes to provision (virtual machines) or ten seconds (containers on existing nodes).
duration: 50min
warmup: 50min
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
    scaling: {min: 4, max: 24, metrics: {every: 15s, window: 15s, delay: 5s}, pools: [{name: machines, nodes: n1..n24, provisioning: 3min}]}

clients:
  users: {target: web, arrivals: {poisson: 2/s}, keys: {uniform: 10000}, timeout: 30s, retry: {attempts: 1}}
  crowd: {target: web, arrivals: {on-off: {rate: 10/s, on: 5min, off: 20min}}, keys: {uniform: 10000}, timeout: 30s, retry: {attempts: 1}}

compare:
  vary:
    services.web.autoscaler:
      values:
        fixed: fixed
        horizontal: {horizontal: {cpu: 60%}}
        step-scaling: {step-scaling: {up: "70% +2, 85% +4", down: "45% -3", downCooldown: 1min, warmup: 2min}}
        target-tracking: {target-tracking: {cpu: 60%}}
        queue-length: {queue-length: {target: 1}}
        predictive: {predictive: {requests: 0.6/s, season: 25min, step: 1min, horizon: 5min}}
    services.web.scaling.pools:
      label: provisioning
      values:
        3 min: [{name: virtual-machines, nodes: n1..n24, provisioning: 3min}]
        10 s: [{name: containers, nodes: n1..n24, provisioning: 10s}]
  metrics: [availability.requests, pools.web.cost, latency.crowd.call.p90]
  text: |-
    The load jumps to six times its normal level and drops again after five minutes. With virtual machines, a reactive
    autoscaler is too late. The queueing delay exceeds the clients' timeout, so horizontal and step scaling lose more
    than half of all requests, although they halve the cost. Target tracking scales in so slowly that it still has
    servers from the last burst. The predictive autoscaler has seen the burst twice and provisions ahead of it. These
    two lose the least among the autoscalers, but still a third and a fifth of the requests.

    With containers, the evaluation interval matters most. Horizontal and queue-length decide every 15 s and lose one
    request in ten and one in twenty, and the predictive autoscaler loses almost none. The alarms of target tracking
    and step scaling take minutes to fire, so fast provisioning does not help them. A fixed pool of twenty servers
    loses nothing.

    Literature: A. Gandhi et al., "AutoScale: Dynamic, Robust Capacity Management for Multi-Tier Data Centers",
    ACM TOCS 2012. M. Mao and M. Humphrey, "A Performance Study on the VM Startup Time in the Cloud", IEEE CLOUD
    2012. C. Qu et al., "Auto-Scaling Web Applications in Clouds", ACM Computing Surveys 2018.

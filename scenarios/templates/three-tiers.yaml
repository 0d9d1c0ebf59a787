# A starting point: replace the numbers with your own. `fivenines list` shows the keys of each kind of service.
name: Three tiers
description: >-
  A load balancer, autoscaled web servers that are released every week, and a database with a standby. Machines fail,
  zones fail, and some releases are bad. Probes measure the time in which requests fail.

duration: 120d  # simulated time of one run
runs: 5         # independent runs; more runs give narrower intervals
fastForward: always   # extrapolate steady periods from samples, instead of simulating every request

topology:
  zones: [a, b, c]
  node: {price: 0.192}   # US dollars an hour for one machine

services:
  edge:
    kind: load-balancer
    instances: 1
    target: web
    failover: 30s   # until clients stop using a failed balancer
    healthChecks: {every: 10s, timeout: 1s}
  web:
    kind: pool
    instances: 3
    serviceTime: {lognormal: {median: 20ms, p99: 100ms}}   # CPU time of a request
    concurrency: 50   # requests in progress on one server
    autoscaler: {horizontal: {cpu: 60%}}
    scaling: {min: 3, max: 6, every: 1min}
    calls:
      - {target: db, share: 30%}
      - {target: db, write: true, share: 10%}
    releases:
      - every: 1w
        strategy: rolling
        # One release in ten fails every request, until an operator rolls it back.
        bad: {chance: 10%, errors: 100%, revertAfter: 30min}
  db:
    kind: replicated-store
    replication: primary-backup
    instances: 2
    options: {acknowledge: semi-synchronous, failureTimeout: 30s}

clients:
  users: {target: edge, arrivals: {poisson: 5/s}, timeout: 2s}
  probes: {kind: probe, target: edge, every: 10s}

# mtbf is the mean time between failures of each node or zone. `fivenines list faults` shows all kinds.
faults:
  - {crash: each node, mtbf: {exponential: 30d}, repair: 10min}
  - {outage: each zone, mtbf: {exponential: 90d}, repair: 10min}

# fivenines run ends with exit code 1 if this is missed.
expect:
  - availability.time >= 99.5%

# fivenines compare tries each change alone, and ranks them by downtime saved. The paths are those of this file.
compare:
  changes:
    second load balancer: {services.edge.instances: 2}
    faster database failover: {services.db.options.failureTimeout: 10s}
    roll back in 5 minutes: {services.web.releases.0.bad.revertAfter: 5min}

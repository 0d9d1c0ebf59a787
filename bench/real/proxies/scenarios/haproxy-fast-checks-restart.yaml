name: haproxy-fast-checks-restart
duration: 30s
runs: 20
controlPlane: off
services:
  lb: { kind: load-balancer, instances: 1, target: web, product: haproxy, settings: configs/haproxy-fast-checks.cfg }
  web:
    kind: pool
    instances: 4
    concurrency: 100
    waitTime: { uniform: 50ms..150ms }
    startUp: { readiness: 5s }
    balancers: { discovery: 1h } # the proxy's list of servers is static
    releases: [{ at: 5s, batch: 1 }]
clients:
  users: { target: lb, arrivals: { poisson: 40/s }, timeout: 5s, retry: none }

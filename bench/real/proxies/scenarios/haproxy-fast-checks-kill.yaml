name: haproxy-fast-checks-kill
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
    startUp: { readiness: 0s }
clients:
  users: { target: lb, arrivals: { poisson: 40/s }, timeout: 5s, retry: none }
faults:
  - { kill: web-1, at: 5s, for: 15s }

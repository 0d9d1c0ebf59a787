name: haproxy-redispatch-pause
duration: 30s
runs: 20
controlPlane: off
services:
  lb: { kind: load-balancer, instances: 1, target: web, product: haproxy, settings: configs/haproxy-redispatch.cfg }
  web:
    kind: pool
    instances: 4
    concurrency: 100
    waitTime: { uniform: 50ms..150ms }
clients:
  users: { target: lb, arrivals: { poisson: 40/s }, timeout: 5s, retry: none }
faults:
  - { pause: web-1, at: 5s, for: 15s }

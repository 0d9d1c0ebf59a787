name: haproxy-storm-pause
duration: 60s
runs: 20
controlPlane: off
services:
  lb: { kind: load-balancer, instances: 1, target: web, product: haproxy, settings: configs/haproxy-storm.cfg }
  web:
    kind: pool
    instances: 1
    concurrency: 4
    waitTime: { uniform: 50ms..150ms }
clients:
  users: { target: lb, arrivals: { poisson: 20/s }, timeout: 5s, retry: none }
faults:
  - { pause: web-1, at: 5s, for: 3s }

name: nginx-default-slow
duration: 30s
runs: 20
controlPlane: off
services:
  lb: { kind: load-balancer, instances: 1, target: web, product: nginx, settings: configs/nginx-default.conf }
  web:
    kind: pool
    instances: 4
    concurrency: 100
    serviceTime: { uniform: 50ms..150ms } # with a core for each slot, so that slow-cpu can stretch it
    node: { cores: 100 }
clients:
  users: { target: lb, arrivals: { poisson: 40/s }, timeout: 5s, retry: none }
faults:
  - { slow-cpu: web-1, factor: 10, at: 5s, for: 15s }

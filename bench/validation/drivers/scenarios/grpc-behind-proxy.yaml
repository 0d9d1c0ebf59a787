duration: 50s
warmup: 5s
runs: 5
services:
  lb:
    kind: load-balancer
    instances: 1
    target: web
    product: haproxy
    settings: conf/l4.cfg
    persistentConnections: { count: 12 }
  web: { kind: pool, instances: 3, waitTime: 20ms, concurrency: 100 }
clients:
  users: { target: lb, arrivals: { poisson: 30/s }, retry: none }
faults: []

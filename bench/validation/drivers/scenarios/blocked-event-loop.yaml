duration: 120s
warmup: 5s
runs: 5
services:
  lb:
    kind: load-balancer
    instances: 1
    target: web
    product: haproxy
    settings: conf/burst-haproxy-checks-event-loop.conf
  web: { kind: pool, instances: 2, node: { cores: 1 }, serviceTime: 0.05s }
clients:
  users:
    {
      target: lb,
      arrivals: { schedule: [{ rate: 20/s }, { at: 10s, for: 30s, rate: 80/s }] },
      timeout: 2s,
      retry: none,
    }

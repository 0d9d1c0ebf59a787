duration: 70s
warmup: 5s
runs: 5
services:
  lb: { kind: load-balancer, instances: 1, target: web, product: haproxy, settings: conf/burst-haproxy-maxconn.conf }
  web: { kind: pool, instances: 2, waitTime: 0.2s, concurrency: 4 }
clients:
  users:
    {
      target: lb,
      arrivals: { schedule: [{ rate: 20/s }, { at: 10s, for: 10s, rate: 80/s }] },
      timeout: 2s,
      retry: none,
    }

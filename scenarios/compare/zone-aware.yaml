name: Three zones and unequal callers
description: >-
  Zone a has four servers, and zones b and c have seven each. Each zone has one client. A call to another zone adds 5
  ms in each direction. Either all clients send at the same rate, or the client in zone a sends more than half of the
  requests.
duration: 30s
warmup: 10s
runs: 5
seed: 1

topology:
  zones: {a: {nodes: 4}, b: {nodes: 7}, c: {nodes: 7}}
  links: {cross-zone: {latency: {normal: {mean: 5ms, sd: 500us}}}}
  node: {cores: 1}

services:
  web: {kind: pool, serviceTime: {exponential: 10ms}, queue: 1000, balancer: round-robin}

clients:
  a: {target: web, from: zone a, arrivals: {poisson: 300/s}, keys: {uniform: 10000}, timeout: 2s, retry: {attempts: 1}}
  b: {target: web, from: zone b, arrivals: {poisson: 300/s}, keys: {uniform: 10000}, timeout: 2s, retry: {attempts: 1}}
  c: {target: web, from: zone c, arrivals: {poisson: 300/s}, keys: {uniform: 10000}, timeout: 2s, retry: {attempts: 1}}

compare:
  vary:
    services.web.balancer:
      values:
        round-robin: round-robin
        least-connections: least-connections
        peak-ewma: peak-ewma
        zone-aware: zone-aware
        zone-aware, least-connections: {zone-aware: {over: least-connections}}
    clients.a.arrivals.poisson: {label: requests from zone a, values: [300/s, 700/s]}
  metrics: [availability.requests, latency.a.call.mean, latency.b.call.mean, latency.b.call.p99, load.web.peakToMean]
  text: |-
    Start with 300 requests a second from each zone. Round robin sends two thirds of the requests to another zone,
    which adds 10 ms to each. Zone-aware routing (Envoy) keeps the requests of b and c local, and their mean latency
    falls by 30 %. Zone a has too few servers for its client, so its balancer keeps two thirds local and spreads the
    rest. load.web.peakToMean stays at 1, although no queue is inspected. Using least-connections within each zone
    improves the latency further.

    Now let the client in zone a send 700 requests a second. Zone-aware routing counts clients and servers, not
    requests, and assumes that all clients send equally. It still keeps two thirds local, which overloads the four
    servers: 30 % of the requests fail while b and c have idle servers. Least-connections ignores zones and copes.

    Peak-ewma uses latencies, which include distance. But it chooses between two random servers, so it gains little
    here.

    Literature: Envoy documentation, "Zone aware routing". B. Beyer et al., "Site Reliability Engineering",
    O'Reilly 2016, ch. 20 (load balancing in the datacenter).

name: Hashing while servers come and go
description: >-
  Ten servers cache data by key, so each key should always go to the same server. A release restarts them one after
  another. Ideally, only the keys of the restarting server move, and they move back afterwards. Some keys are much
  more popular than others.
duration: 45s
warmup: 10s
runs: 5
seed: 1

topology:
  nodes: 10
  node: {cores: 16}

services:
  web:
    kind: pool
    serviceTime: {exponential: 100ms}
    queue: 1000
    balancer: ring-hash
    balancers: {discovery: 100ms}
    drain: 2s
    startUp: {readiness: 1s}
    releases: [{at: 5s, batch: 1, pause: 2s}]

clients:
  users: {target: web, arrivals: {poisson: 800/s}, keys: {zipf: 0.8, count: 2000}, timeout: 2s, attemptTimeout: 2s, retry: {attempts: 3, backoff: 10ms..100ms}}

compare:
  vary:
    services.web.balancer: [round-robin, ring-hash, rendezvous, jump-hash, maglev, bounded-load-hash]
  metrics: [pools.web.keysMoved, load.web.peakToMean, latency.users.call.p99, pools.web.affinity]
  text: |-
    keysMoved is the share of keys that go to a different server after the server list has changed. Round robin moves
    nine in ten, as expected without any affinity. With consistent hashing, only the tenth that belonged to the
    leaving or returning server must move; ring, rendezvous and Maglev hashing stay at or below that. Their affinity,
    the share of requests that reach the key's previous server while the list is unchanged, is near 100 %.

    Jump hash numbers the servers from 0 and can remove only the last one cheaply. A release removes servers from the
    middle of the list, so a third of the keys move.

    The drawback shows in load.web.peakToMean. All requests for a key go to one server, so the hottest keys put one
    server about a third above the mean. Hashing with bounded loads limits each server to 1.25 times the average. That
    evens out the load, but keys spill over to other servers, which lowers the affinity.

    Literature: D. Karger et al., "Consistent Hashing and Random Trees", STOC 1997. D. Thaler and C.
    Ravishankar, "Using Name-Based Mappings to Increase Hit Rates", IEEE/ACM ToN 1998. J. Lamping and E. Veach,
    "A Fast, Minimal Memory, Consistent Hash Algorithm", arXiv 2014. D. Eisenbud et al., "Maglev", NSDI 2016. V.
    Mirrokni, M. Thorup and M. Zadimoghaddam, "Consistent Hashing with Bounded Loads", SODA 2018.

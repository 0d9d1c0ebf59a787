name: Sessions that stick to their server
description: >-
  Eight servers hold their users' sessions, so each user should return to the same server. After twenty seconds, a
  release restarts the servers one after another. How are the users distributed afterwards?
duration: 70s
warmup: 10s
runs: 5
seed: 1

topology:
  nodes: 8
  node: {cores: 2}

services:
  web:
    kind: pool
    serviceTime: {exponential: 10ms}
    queue: 1000
    balancer: round-robin
    drain: 1s
    balancers: {discovery: 100ms}
    releases: [{at: 20s, batch: 1, pause: 1s}]

clients:
  users: {target: web, arrivals: {poisson: 1100/s}, keys: {uniform: 2000}, users: 2000, timeout: 2s, attemptTimeout: 2s, retry: {attempts: 3, backoff: 10ms..100ms}}

compare:
  vary:
    services.web.balancer:
      values:
        round-robin: round-robin
        sticky-sessions: sticky-sessions
        sticky, least-connections: {sticky-sessions: {over: least-connections}}
        ring-hash: ring-hash
        maglev: maglev
  metrics: [pools.web.affinity, pools.web.keysMoved, load.web.peakToMean, latency.users.call.p99]
  text: |-
    Before the release, two thousand sessions are spread evenly enough over the eight servers.

    When a server restarts, its sessions are reassigned to the servers that are up. The first server to restart
    collects sessions from all later ones, and the last one comes back with none. Look at load.web.peakToMean and the
    p99 latency: with sessions assigned by round robin, the p99 is many times that of plain round robin. The imbalance
    lasts as long as the sessions. Assigning new sessions by least-connections reduces it, because busy servers get
    none.

    Consistent hashing of the key (ring, Maglev) is also sticky, without a table, and keys return to their server
    after its restart. keysMoved is the eighth that each restart moves, and affinity is near 100 %. These two metrics
    count keys, so they do not show the stickiness of sticky-sessions, which works per user.

    Literature: D. Karger et al., "Consistent Hashing and Random Trees", STOC 1997. D. Eisenbud et al.,
    "Maglev", NSDI 2016. Documentation of HAProxy (stick tables) and NGINX Plus (sticky learn).

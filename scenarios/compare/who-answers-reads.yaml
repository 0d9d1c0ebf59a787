name: Who answers reads?
description: >-
  Three copies of the data are replicated in five different ways, under a rising load of 90 % reads. Each node can
  execute a thousand requests a second.
duration: 10s
warmup: 3s
runs: 5
seed: 1

topology: {nodes: 3, node: {cores: 1}}

services:
  store: {kind: replicated-store, replication: craq, cpu: {request: 1ms}}

clients:
  app: {target: store, arrivals: {poisson: 500/s}, mix: {read: 90%, write: 10%}, keys: {uniform: 10000}, timeout: 1s, retry: none}

expect:
  - violations == 0
  - availability.requests >= 99%

compare:
  vary:
    clients.app.arrivals: {label: load, values: {500/s: {poisson: 500/s}, 900/s: {poisson: 900/s}, 1500/s: {poisson: 1500/s}}}
    services.store.replication: [raft, primary-backup, chain, craq, quorum]
  metrics: [availability.requests, latency.app.read.p99, latency.app.write.p50, load.store.cv]
  text: |-
    Three nodes could execute three thousand requests a second. The actual throughput depends on which replicas serve
    reads.

    With Raft and primary-backup, all requests go to one node, so further replicas add no capacity. At 900 requests a
    second that node is 90 % busy and queues form; at 1500 it is overloaded. A chain takes writes at the head and
    reads at the tail, which relieves the tail of only one request in ten. In CRAQ, every replica serves reads and
    asks the tail only about keys with uncommitted writes. The load spreads over all three nodes, and no read is
    stale. Quorum replication also spreads the load and is the fastest here, but it gives up linearizability.

    For writes, a chain waits for three disks in sequence, while the other schemes wait for two or three in parallel.

    Literature: R. van Renesse and F. Schneider, "Chain Replication for Supporting High Throughput and Availability",
    OSDI 2004. J. Terrace and M. Freedman, "Object Storage on CRAQ", USENIX ATC 2009.

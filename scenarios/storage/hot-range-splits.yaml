name: A hot range is split
description: >
  All requests go to the first tenth of the keys, which one of the ten ranges holds. The placement driver splits that range until no
  part gets more than 100 requests a second, and spreads the leaders of the parts by their load.
duration: 2min
warmup: 5s
runs: 3

topology: {nodes: 6}

services:
  db:
    kind: sharded-store
    ranges: 10
    keyCount: 10000
    placement: by-load
    split: {load: 100/s}

clients:
  users: {target: db, arrivals: {poisson: 300/s}, keys: {uniform: 1000}}

expect:
  - violations == 0
  - availability.requests >= 99.99%
  - ranges.db.splits >= 3
  - ranges.db.splits <= 6
  - ranges.db.hottestRange <= 45%
  - ranges.db.loadImbalance <= 2.8

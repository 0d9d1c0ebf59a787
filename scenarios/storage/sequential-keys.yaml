name: Sequential keys by range and by hash
description: >
  Two stores get the same writes with ascending keys, as timestamps are. Partitioned by range, one range at a time takes all of them,
  and splitting it does not help, because the writes move on to the upper part. Partitioned by hash, all nodes share the load.
duration: 1min
warmup: 5s
runs: 3

services:
  by-range: {kind: sharded-store, instances: 6, ranges: 24, split: {load: 100/s}}
  by-hash: {kind: sharded-store, instances: 6, ranges: 24, split: {load: 100/s}, partitioning: hash}

clients:
  range-writers: {target: by-range, arrivals: {poisson: 150/s}, keys: {sequential: 1000000}, mix: {write: 100%}}
  hash-writers: {target: by-hash, arrivals: {poisson: 150/s}, keys: {sequential: 1000000}, mix: {write: 100%}}

expect:
  - violations == 0
  - ranges.by-range.hottestRange >= 75%
  - ranges.by-range.loadImbalance >= 4
  - ranges.by-range.splits >= 2
  - ranges.by-hash.hottestRange <= 8%
  - ranges.by-hash.loadImbalance <= 1.3
  - ranges.by-hash.splits == 0

name: Losses of one block
description: >-
  One block has a replica on each of three data servers. A server loses its disk after 100 h on average and is replaced after 10 h,
  when the block is copied back at once. This is a birth-death chain, whose mean time to data loss is 4683.3 h.
duration: 1s
runs: 1

topology:
  zones: {data: {nodes: 3}, meta: {nodes: 1}}

services:
  files: {kind: file-system, nodes: zone data, metadata: {nodes: zone meta}, blocks: 1, blockSize: 1kB, replicas: 3, replaceLostAfter: 0s}

faults:
  - {wipe: each node in zone data, mtbf: {exponential: 100h}, repair: {exponential: 10h}}

rareEvents: {cycles: 2000}

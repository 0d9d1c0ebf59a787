name: Copysets against random placement in a power failure
description: >-
  After a power failure, 8 of 150 data servers do not come back. Two file systems on the same servers differ only in their placement.
  With random placement, nearly every such failure loses a few blocks. With copysets, about one in 200 loses any, but then a
  fiftieth of all blocks. The expected number of lost blocks is the same.
duration: 10min
runs: 20
seed: 1

topology:
  zones: {a: {nodes: 150}, meta: {nodes: 3}}

services:
  random: {kind: file-system, nodes: zone a, metadata: {nodes: zone meta}, blocks: 40000, placement: random}
  copysets: {kind: file-system, nodes: zone a, metadata: {nodes: zone meta}, blocks: 40000, placement: copysets}

faults:
  - {outage: zone a, at: 1min, for: 3min}
  - {wipe: 8 random nodes in zone a, at: 1min}

expect:
  - files.random.lossEvents >= 0.85
  - files.copysets.lossEvents <= 0.1
  - files.random.blocksLost < 10

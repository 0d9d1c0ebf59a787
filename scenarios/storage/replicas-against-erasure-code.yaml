name: Three replicas against an erasure code
description: >-
  Two file systems keep the same data on the same 24 servers, one as three replicas and one in a 6+3 code. The code takes half the
  space and survives the loss of three servers at once, which the replicas do not. Its repairs send three times as much, because
  each missing fragment is computed from six others.
duration: 1d
runs: 3
seed: 1

topology:
  zones: {a: {nodes: 24}, meta: {nodes: 3}}

services:
  replicated: {kind: file-system, nodes: zone a, metadata: {nodes: zone meta}, blocks: 10000, replicas: 3}
  coded: {kind: file-system, nodes: zone a, metadata: {nodes: zone meta}, blocks: 10000, code: {data: 6, parity: 3}}

faults:
  - {wipe: 3 random nodes in zone a, at: 1h}

expect:
  - files.replicated.blocksLost >= 1
  - files.coded.blocksLost == 0
  - files.replicated.repairTraffic < 0.5TB
  - files.coded.repairTraffic > 1.4TB

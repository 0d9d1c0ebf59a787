name: Dominant resource fairness
description: >-
  The example of the paper (NSDI 2011, section 4.1) has 9 cores and 18 GB. One user's tasks need 1 core and 4 GB, and
  the other's need 3 cores and 1 GB; both have more tasks than fit. Both dominant shares must be two thirds: the first
  user runs 3 tasks (memory), and the second runs 2 (cores).
duration: 36h
runs: 1
seed: 1

topology:
  nodes: 1
  links: {same-node: {latency: 0s}, same-rack: {latency: 0s}, same-zone: {latency: 0s}}
  node: {cores: 9, clock: {drift: 0ppm}}

services:
  grid: {kind: batch, scheduler: dominant-resource-fairness, memory: 18GB}

jobs:
  a: {target: grid, user: A, arrivals: {constant: 1/d}, tasks: 60, runtime: 1h, cores: 1, memory: 4GB}
  b: {target: grid, user: B, arrivals: {constant: 1/d}, tasks: 40, runtime: 1h, cores: 3, memory: 1GB}

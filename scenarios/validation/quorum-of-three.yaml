# For `npm run validate`, which counts the machines that are up: bench/validation/checks/quorum-of-machines.ts.
# `fivenines run` reports no availability for this file: it has no clients, and the store never elects a leader.
name: A quorum of three
description: >-
  Three machines fail and recover independently, with exponential up times of 99 h and repair times of 1 h. Each is up
  99 % of the time, and a quorum needs two. The validation observes them for thousands of years, so the replicas send
  a heartbeat only every hundred days.
duration: 10y
warmup: 0s
runs: 1000
seed: 1

topology:
  nodes: 3

services:
  store:
    kind: replicated-store
    consensus: raft
    options: {electionTimeout: 1000d..2000d, heartbeatInterval: 100d}

faults:
  - {crash: each node, mtbf: {exponential: 99h}, repair: {exponential: 1h}}

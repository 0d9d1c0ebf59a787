name: The loss of a quorum, seldom
description: >-
  Five machines fail and recover independently, with exponential up times of over a year and repair times of ten
  hours. Each is down for a thousandth of the time, and three are down at once for a hundred-millionth. They run real
  replicas, with heartbeats infrequent enough that outages of hours simulate quickly. The validation varies the sizes
  and rates.
duration: 1d
warmup: 5min
runs: 1
seed: 1

topology:
  nodes: 5

services:
  store:
    kind: replicated-store
    consensus: raft
    options: {electionTimeout: 60s..120s, heartbeatInterval: 6s}

clients:
  probes: {kind: probe, target: store, every: 10min, timeout: 10s, retry: {attempts: 10, backoff: 1s..2s}}

faults:
  - {crash: each node, mtbf: {exponential: 9990h}, repair: {exponential: 10h}}

rareEvents: {cycles: 5000}

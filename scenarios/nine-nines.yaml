name: Nine nines, and where they end
description: >-
  Five replicas run on machines that fail every 30 days and are repaired within minutes. Plain runs see only the few
  seconds after each leader crash, because three of five are down at once only once in tens of thousands of years.
  Failure biasing makes such states frequent and corrects for that with likelihood ratios. How much of the downtime is
  loss of quorum?
duration: 1y
runs: 4
seed: 1

topology:
  regions: {eu: {zones: {a: {nodes: 2}, b: {nodes: 2}, c: {nodes: 1}}}}
  node: {clock: {drift: 20ppm}}

services:
  store: {kind: replicated-store, consensus: raft, options: {electionTimeout: 1s..2s, heartbeatInterval: 100ms}}

clients:
  probes: {kind: probe, target: store, every: 1s, timeout: 1s, from: each zone}

faults:
  - {crash: each node, mtbf: {exponential: 30d}, repair: {exponential: 10min}}

rareEvents: {cycles: 100}

expect:
  - violations == 0
  - rareEvents.loss-of-quorum.nines >= 9

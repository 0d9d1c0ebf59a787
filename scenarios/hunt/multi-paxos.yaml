# For `fivenines hunt`: this file selects the protocol. Options that it sets are fixed; the hunt varies the other
# options, sizes, latencies, faults, load and admin operations. `fivenines run` simulates the file as it is, without
# faults.
name: Multi-Paxos, hunted
description: >-
  The starting point for `fivenines hunt`: a store that uses Multi-Paxos. No option is fixed, so the hunt varies them
  all. With `run`, it is a healthy cluster of three nodes with a probe.
duration: 1min
topology: {nodes: 3}
services:
  store: {kind: replicated-store, consensus: multi-paxos}
clients:
  probes: {kind: probe, target: store, every: 1s, timeout: 1s}

name: Burn rates
description: >-
  Zone b is cut off after the first minute, so a fixed share of the store's requests fails. Each alert of the SRE
  workbook fires once the errors have used enough of the error budget, unless its window is too short to accumulate
  that much.
duration: 4h
warmup: 30s
runs: 1
seed: 1

topology:
  zones: {a: {nodes: 1}, b: {nodes: 1}}

services:
  store: {kind: replicated-store, nodes: n1, consensus: raft, options: {heartbeatInterval: 1s, electionTimeout: 5s..10s}}

clients:
  near: {target: store, from: zone a, arrivals: {constant: 1.8/s}, timeout: 100ms, retry: {attempts: 1}}
  far: {target: store, from: zone b, arrivals: {constant: 0.2/s}, timeout: 100ms, retry: {attempts: 1}}

faults:
  - {partition: [zone b, rest], at: 1min, for: 4h}

alerts: sre-workbook
monitoring: {scrapeInterval: 1s, evaluationInterval: 1s}

expect:
  - alerts.burn-1h.perWeek > 0

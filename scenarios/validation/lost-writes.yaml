name: Writes lost by asynchronous replication
description: >-
  A primary that is close to its clients and 5 ms from its backups crashes, and its unreplicated writes are lost.
  Their number is checked against rate × delay.
duration: 500ms
warmup: 300ms

topology:
  zones: {a: {nodes: 1}, b: {nodes: 1}}
  links: {same-zone: {latency: 0us}, cross-zone: {latency: 5ms}}
  node: {disk: {write: 0s, fsync: 0s}}

services:
  store:
    kind: replicated-store
    replication: primary-backup
    options: {acknowledge: asynchronous, heartbeatInterval: 20ms, failureTimeout: 100ms}
    cpu: {request: 0s, message: 0s}

clients:
  users: {target: store, from: zone a, arrivals: {poisson: 1000/s}, mix: {write: 100%}, timeout: 100ms, retry: {attempts: 1}}

faults:
  - {partition: [zone a, rest], at: 200ms, for: 300ms}
  - {crash: n1, at: 200ms, for: 300ms}

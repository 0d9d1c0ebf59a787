name: A stale read through a lease
description: >-
  A leader serves reads alone while its lease lasts, and here its clock drifts more than the lease allows for. After
  it is isolated, it still trusts its lease when the others have a new leader and a new value, so it returns a stale
  read.
duration: 10s
warmup: 0s
runs: 1
seed: 3

topology:
  nodes: 3
  links: {same-rack: {latency: {uniform: 2ms..5ms}}}

services:
  store:
    kind: replicated-store
    consensus: raft
    options: {electionTimeout: 3s..3.2s, readMode: lease, leaseDriftBound: 0ppm}

clients:
  ann: {target: store, operations: [{at: 4s, write: x, value: old}, {at: 8.2s, read: x, via: n1}]}
  bob: {target: store, operations: [{at: 8.05s, write: x, value: new, via: n2}]}

faults:
  - {clock-drift: leader of store, rate: -100000ppm, at: 4.5s}
  - {clock-drift: followers of store, rate: 100000ppm, at: 4.5s}
  - {isolate: leader of store, clients: false, at: 5s, for: 4s}

verify: {linearizability: true}

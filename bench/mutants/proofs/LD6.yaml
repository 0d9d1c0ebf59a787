# A voter lags, installs a snapshot and restarts, all in one term.
name: Installing a snapshot drops the vote from the disk
duration: 5s
warmup: 0s
runs: 1
topology:
  nodes: 3
  links: { same-rack: { latency: 10ms }, same-zone: { latency: 10ms } }
  node: { disk: { write: 0s, fsync: 10ms }, clock: { offset: 0s, drift: 0ppm } }
services:
  store:
    kind: replicated-store
    transport: datagram
    consensus: raft
    options: { electionTimeout: 150ms..300ms, heartbeatInterval: 30ms, snapshotEvery: 2, snapshotKeep: 0 }
    operations: [{ at: 0.7s, transfer-leadership: n1 }]
clients:
  c1: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.1s, write: x, value: 1, via: n1 }] }
  c2: { target: store, timeout: 2s, retry: { attempts: 3 }, operations: [{ at: 1.2s, write: x, value: 2, via: n1 }] }
  c3: { target: store, timeout: 2s, retry: { attempts: 3 }, operations: [{ at: 1.3s, write: x, value: 3, via: n1 }] }
  c4: { target: store, timeout: 2s, retry: { attempts: 3 }, operations: [{ at: 1.4s, write: x, value: 4, via: n1 }] }
faults:
  - { isolate: n3, at: 1s, until: 1.6s }
  - { crash: n3, at: 2.5s, for: 30ms }
verify: { logs: true, linearizability: true }

# n1 is cut off with four unchosen values. It catches up from a snapshot that covers only three of their slots.
name: Values beyond an installed snapshot count as received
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
    consensus: multi-paxos
    options: { electionTimeout: 150ms..300ms, heartbeatInterval: 30ms, snapshotEvery: 3, snapshotKeep: 0 }
    operations:
      - { at: 0.7s, transfer-leadership: n1 }
clients:
  c1: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.01s, write: x, value: 1, via: n1 }] }
  c2: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.02s, write: x, value: 2, via: n1 }] }
  c3: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.03s, write: x, value: 3, via: n1 }] }
  c4: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.04s, write: x, value: 4, via: n1 }] }
  c5: { target: store, timeout: 2s, retry: { attempts: 3 }, operations: [{ at: 1.8s, write: x, value: 5, via: n2 }] }
  c6: { target: store, timeout: 2s, retry: { attempts: 3 }, operations: [{ at: 1.9s, write: x, value: 6, via: n2 }] }
  c7: { target: store, timeout: 2s, retry: { attempts: 3 }, operations: [{ at: 2s, write: x, value: 7, via: n2 }] }
  c8: { target: store, timeout: 2s, retry: { attempts: 3 }, operations: [{ at: 2.1s, write: x, value: 8, via: n2 }] }
faults:
  - { partition: [n1, n2 and n3], at: 1s, until: 2.5s }
verify: { logs: true, linearizability: true }

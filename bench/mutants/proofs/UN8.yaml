# The tail answers a query and then commits. Its answer reaches the head after a second read, and before the acknowledgement.
name: One version query serves all waiting reads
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
    replication: craq
    options: { heartbeatInterval: 1s, failureTimeout: 5s }
clients:
  c1: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 2.5s, write: x, value: 1, via: n1 }] }
  c2: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 2.51s, read: x, via: n1 }] }
  c3: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 2.615s, read: x, via: n1 }] }
faults:
  - { tamper: [n3, n1], messages: version/is, action: hold, by: 100ms, at: 2.5s, for: 50ms }
  - { tamper: [n2, n1], messages: log/appended, action: hold, by: 200ms, at: 2.5s, for: 150ms }
verify: { logs: true, linearizability: true }

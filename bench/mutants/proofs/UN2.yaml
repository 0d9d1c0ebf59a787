# Only n1 and n2 know the first write, and the others commit a rival. n2 executes the rival before the first write is recovered, and n1 after.
name: Validation overlooks executed rivals
duration: 5s
warmup: 0s
runs: 1
topology:
  nodes: 5
  links: { same-rack: { latency: 10ms }, same-zone: { latency: 10ms } }
  node: { disk: { write: 0s, fsync: 10ms }, clock: { offset: 0s, drift: 0ppm } }
services:
  store:
    kind: replicated-store
    transport: datagram
    replication: epaxos
    options: { recoveryTimeout: 300ms..300ms, heartbeatInterval: 20ms }
clients:
  c1: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1s, write: x, value: 1, via: n1 }] }
  c2: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1s, write: x, value: 2, via: n3 }] }
  c3: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 2s, read: x, via: n2 }] }
faults:
  - { partition: [n1 and n2, n3 and n4 and n5], at: 1s, until: 1.1s }
  # n1 must fetch both commits at once.
  - { tamper: [n1], messages: epaxos/fetch, count: 1000, at: 1.8s, until: 1.9s }
  - { crash: n1, at: 1.05s, until: 1.8s }
verify: { logs: true, linearizability: true }

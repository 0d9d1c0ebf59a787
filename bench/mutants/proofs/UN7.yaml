# Only n1 has the first write, and only n3 the second. n3 answers a read while n2 is being repaired, and is then cut off.
name: A late answer changes the result of a read repair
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
    replication: quorum
    options: { blockingReadRepair: true, handoff: off, antiEntropyInterval: 0s }
clients:
  c1: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1s, write: x, value: 1, via: n1 }] }
  c2: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.02s, write: x, value: 2, via: n3 }] }
  c3: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.1s, read: x, via: n1 }] }
  c4: { target: store, timeout: 2s, retry: { attempts: 1 }, operations: [{ at: 1.2s, read: x, via: n2 }] }
faults:
  - { tamper: [n1, n2], messages: quorum/write, count: 1000, at: 1s, until: 2s }
  - { tamper: [n1, n3], messages: quorum/write, at: 1s, until: 1.1s }
  - { tamper: [n3], messages: quorum/write, at: 1s, until: 1.1s }
  - { delay: [n1, n3], by: 2ms, at: 1.1s, for: 50ms }
  - { partition: [n3, n1 and n2], at: 1.2s, for: 1s }
verify: { logs: true }

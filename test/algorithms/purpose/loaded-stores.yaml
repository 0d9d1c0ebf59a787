# Every store under real load. Each expectation is what the capacity allows, whatever the protocol.
# Large values at low rates keep the runs short. A hop takes 1 ms, and so does a sync.
scenario:
  warmup: 8s
  topology:
    zones: { a: { nodes: 1 }, b: { nodes: 1 }, c: { nodes: 1 } }
    node: { disk: { fsync: 1ms }, clock: { offset: 0s } }
    links: { cross-zone: { latency: 1ms } }
  clients:
    users: { target: store, from: zone a, mix: { write: 100% }, keys: { uniform: 1000000 }, timeout: 1s, retry: none }

# n1 leads. All compact after 200 writes.
stores:
  raft:
    kind: replicated-store
    consensus: raft
    options:
      &consensus { snapshotEvery: 200, snapshotKeep: 50, leaderPreference: voter-order, leaderPreferenceDelay: 1s }
  multi-paxos: { kind: replicated-store, consensus: multi-paxos, options: *consensus }
  raft-2: { kind: replicated-store, consensus: raft-2, options: *consensus }
  primary-backup:
    kind: replicated-store
    replication: primary-backup
    options: &log { snapshotEvery: 200, logKept: 50 }
  chain: { kind: replicated-store, replication: chain, options: *log }
  craq: { kind: replicated-store, replication: craq, options: *log }
  epaxos: { kind: replicated-store, replication: epaxos, options: *log }
  quorum: { kind: replicated-store, replication: quorum, options: { compactEvery: 200 } }
  sharded: { kind: sharded-store, data: 1MB, split: { size: 10GB }, options: { snapshotEvery: 200, snapshotKeep: 50 } }

settings:
  # The state grows to 430 MB, which the disk writes in 4 s. A value takes it 5 ms, or 10 ms beside a snapshot, and no store needs
  # more than three writes in sequence. The rest of the bound is for queueing.
  large state:
    set:
      duration: 35s
      topology.node.disk.bandwidth: 100MB/s
      clients.users.arrivals: { poisson: 20/s }
      clients.users.valueSize: 500kB
    expect: [availability.requests == 100%, latency.users.write.p99 < 100ms]

  # The busiest node sends each value at most twice, which takes 20 ms and 60 % of its port. The values take 30 % of a disk.
  limited network and disk:
    set:
      duration: 20s
      topology.node.bandwidth: 10MB/s
      topology.node.disk.bandwidth: 10MB/s
      clients.users.arrivals: { poisson: 30/s }
      clients.users.valueSize: 100kB
    expect: [availability.requests > 99.5%]
    # EPaxos sends a value with its proposal and again with its commit, so it needs twice the bandwidth, here and below.
    setFor: { epaxos: { topology.node.bandwidth: 20MB/s } }

  # The values take 75 % of a link. Heartbeats wait behind them, which is no sign of a loss.
  datagrams on a busy link:
    set:
      duration: 20s
      topology.links.cross-zone: { latency: { uniform: 1ms..2ms }, bandwidth: 4MB/s }
      services.store.transport: datagram
      clients.users.arrivals: { poisson: 30/s }
      clients.users.valueSize: 100kB
    expect: [availability.requests > 99.5%]
    setFor: { epaxos: { topology.links.cross-zone.bandwidth: 8MB/s } }

  # The ports carry at least 25 writes a second. The burst leaves 350 behind, which drain at 20 a second: by 28 s.
  a burst:
    set:
      duration: 45s
      topology.node.bandwidth: 5MB/s
      clients.users.arrivals: { schedule: [{ rate: 5/s }, { at: 1ms, rate: 60/s, for: 10s }] }
      clients.users.valueSize: 100kB
      clients.later: &later
        target: store
        from: zone a
        arrivals: { schedule: [{ rate: 0/s }, { at: 35s, rate: 10/s }] }
        mix: { write: 100% }
        keys: { uniform: 1000000 }
        timeout: 1s
    expect: &recovered [latency.later.write.p50 < 20ms, latency.later.write.p99 < 200ms]
    setFor: { epaxos: { topology.node.bandwidth: 10MB/s } }

  # The disks take 50 writes a second. The burst leaves 250 behind, so a sync takes seconds. No store needs more than three in sequence.
  a burst on the disks:
    set:
      duration: 25s
      topology.node.disk.bandwidth: 5MB/s
      clients.users.arrivals: { schedule: [{ rate: 5/s }, { at: 1ms, rate: 100/s, for: 5s }] }
      clients.users.valueSize: 100kB
      clients.users.timeout: 30s
      clients.users.attemptTimeout: 30s
    expect: [availability.requests == 100%]
    setFor: { quorum: { services.store.options.requestTimeout: 30s } }

  # n3 has missed 200 MB, which take 50 s at its port, while the others compact every 20 s. It has caught up by 85 s. A scheme then
  # needs up to 10 s to drop n2.
  a returning replica:
    set:
      duration: 130s
      topology.nodes: { n3: { bandwidth: 4MB/s } }
      clients.users.arrivals: { poisson: 10/s }
      clients.loader:
        <<: *later
        arrivals: { schedule: [{ rate: 0/s }, { at: 12s, rate: 40/s, for: 10s }] }
        valueSize: 500kB
      clients.later:
        <<: *later
        arrivals: { schedule: [{ rate: 0/s }, { at: 112s, rate: 10/s }] }
      faults: [&away { kill: n3, at: 0s, for: 30s }, &second { kill: n2, at: 100s }]
    expect: *recovered
    # These would also serve without n3.
    instead:
      primary-backup: &rejoined [stores.store.catchUpSeconds < 60s, latency.later.write.p99 < 200ms]
      chain: *rejoined
      craq: *rejoined
    failsWithout:
      the full copy:
        raft: &noSnapshot
          faults: [*away, *second, { tamper: all nodes, messages: raft/install-snapshot, count: 1000000, at: 0s }]
        sharded: *noSnapshot
        primary-backup: &noCopy
          faults: [*away, *second, { tamper: all nodes, messages: log/copy, count: 1000000, at: 0s }]
        chain: *noCopy

  # n3 fails with writes in flight, on which all later writes of their keys depend. A scheme needs up to 10 s to drop it.
  a crash among conflicts:
    set:
      duration: 18s
      clients.users.from: zone c
      clients.users.arrivals: { schedule: [{ rate: 1/s }, { at: 1ms, rate: 1000/s, for: 600ms }] }
      clients.users.keys.uniform: 2
      clients.later:
        <<: *later
        arrivals: { schedule: [{ rate: 0/s }, { at: 13s, rate: 30/s }] }
        keys: { uniform: 2 }
      faults: [{ kill: n3, at: 500ms }]
    expect: *recovered
    failsWithout:
      recovery:
        epaxos: { services.store.options.recoveryTimeout: 1h..2h }

  # 1,400 writes are in flight, more than any window of messages. A write takes one round trip.
  a long round trip:
    set:
      duration: 1500ms
      topology.links.cross-zone.latency: 100ms
      clients.users.arrivals: { schedule: [{ rate: 10/s }, { at: 1ms, rate: 7000/s }] }
    expect: [availability.requests == 100%, latency.users.write.p50 < 230ms]
    instead:
      # Three hops, from the head to the tail and back.
      chain: &threeHops [availability.requests == 100%, latency.users.write.p50 < 330ms]
      craq: *threeHops
      # The placement driver chooses the leader, which may be another round trip away.
      sharded: [availability.requests == 100%, latency.users.write.p50 < 430ms]
    failsWithout:
      pipelining:
        raft: &oneMessage { services.store.options.maxInflight: 1 }
        multi-paxos: *oneMessage
      batching:
        raft: &oneEntry { services.store.options.maxEntriesPerMessage: 1 }
        multi-paxos: *oneEntry

  # A round trip fails with a chance of 36 %. Ten tries fit into the timeout, even at one try for each heartbeat of 100 ms.
  lost datagrams:
    set:
      duration: 10s
      services.store.transport: datagram
      clients.users.arrivals: { poisson: 100/s }
      faults:
        - { link-loss: [n1, n2], share: 20%, at: 0s }
        - { link-loss: [n1 and n2, n3], share: 20%, at: 0s }
    expect: [availability.requests > 99.5%]
    instead:
      # A coordinator repeats nothing, and needs one of two peers: 1 - 0.36^2 = 87 %, within three standard errors.
      quorum: [availability.requests > 84%, availability.requests < 90%]

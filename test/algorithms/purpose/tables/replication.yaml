path: services.store.replication
# Each zone has a replica and a client. A hop between zones takes 5 ms, and a sync 1 ms.
scenario:
  duration: 5s
  warmup: 2s
  topology:
    zones: { a: { nodes: 1 }, b: { nodes: 1 }, c: { nodes: 1 } }
    node: { cores: 1, disk: { fsync: 1ms }, clock: { offset: 0s } }
    links: { same-zone: { latency: 100us }, cross-zone: { latency: 5ms } }
  services:
    store: { kind: replicated-store }
  clients:
    users:
      {
        target: store,
        arrivals: { poisson: 60/s },
        mix: { read: 50%, write: 50% },
        keys: { uniform: 1000 },
        timeout: 1s,
      }

neutral:
  # No scheme needs more than four hops and three syncs for a write, or two hops and three syncs for a read.
  - title: answers every request without waiting for a timer
    sweep:
      constant times: {}
      random times:
        { topology.links.cross-zone.latency: { uniform: 4ms..6ms }, topology.node.disk.fsync: { exponential: 1ms } }
      a closed loop on 16 cores:
        { topology.node.cores: 16, clients.users: { target: store, concurrency: 3, think: 10ms } }
    expect:
      - latency.users.write.mean < 24ms
      - latency.users.read.mean < 15ms
      - availability.requests == 100%
      - stores.store.staleReads == 0%
      - stores.store.lostWrites == 0

healed:
  # Each fault outlasts the failure timeout of 10 s. A replica that stayed outside would change the latencies or the load.
  - title: takes back replicas that were away
    set: { warmup: 60s, duration: 20s, clients.users.arrivals: { poisson: 30/s } }
    earlierFaults: [{ crash: n1, at: 2s, for: 15s }, { isolate: n3, at: 25s, for: 15s }]
    expect:
      - latency.users.write.mean < 1.1 * control
      - latency.users.write.mean > 0.9 * control
      - latency.users.read.mean < 1.25 * control
      - load.store.peakToMean < 1.1 * control
      - availability.requests == 100%
      - stores.store.staleReads == 0%

algorithms:
  primary-backup:
    own:
      # The primary is cut off for 3 s before it crashes. Only an asynchronous one acknowledges the 90 writes of that time.
      - title: loses no acknowledged write in a failover
        set: { duration: 20s, faults: [{ isolate: n1, clients: false, at: 1s }, { crash: n1, at: 4s }] }
        control: { services.store.options.acknowledge: asynchronous }
        expect: [stores.store.lostWrites == 0, failover.count == 1, control.stores.store.lostWrites > 50]
      - title: does not wait for a slow backup if it is semi-synchronous
        set: { services.store.options.acknowledge: semi-synchronous, faults: [{ slow-disk: n3, factor: 50, at: 0s }] }
        control: { services.store.options.acknowledge: synchronous }
        expect: [latency.users.write.mean < 24ms, control.latency.users.write.mean > 60ms]
      # Two of three readers learn of a commit 5 ms late, and a third of the 5 writes a second are acknowledged before that: 0.6 %.
      - title: tells backups that serve reads of each commit
        set:
          duration: 20s
          services.store.options.reads: any
          clients.users.mix: { read: 92%, write: 8% }
          clients.users.keys: { uniform: 1 }
        expect: [stores.store.staleReads < 2%]
  chain:
    own:
      # Head and tail are each 70 % busy. A primary has 140 %, so its queue exceeds the timeout after 2.5 s.
      - title: divides the work between head and tail
        set: { services.store.cpu.request: 10ms, clients.users.arrivals: { poisson: 140/s }, clients.users.retry: none }
        control: { services.store.replication: primary-backup }
        expect: [availability.requests > 99%, control.availability.requests < 50%]
      # Replaced within the failure timeout of 10 s, so at least half of the run is served. Raft needs a majority.
      - title: tolerates the loss of all replicas but one
        set: { duration: 30s, faults: [{ crash: n2 and n3, at: 1s }] }
        control: { services.store.replication: raft }
        expect: [availability.requests > 50%, stores.store.lostWrites == 0, control.availability.requests < 5%]
  craq:
    own:
      # Each replica is about 67 % busy; the tail of a chain has 190 %.
      - title: serves reads with all replicas
        set:
          services.store.cpu.request: 10ms
          clients.users:
            { target: store, arrivals: { poisson: 200/s }, mix: { read: 95%, write: 5% }, timeout: 1s, retry: none }
        control: { services.store.replication: chain }
        expect: [availability.requests > 99%, stores.store.staleReads == 0%, control.availability.requests < 50%]
      # With 200 writes a second, a single key is nearly always dirty at the two replicas before the tail.
      - title: asks the tail only about dirty keys
        set: { duration: 2s, clients.users.arrivals: { poisson: 400/s } }
        control: { clients.users.keys: { uniform: 1 } }
        expect: [latency.users.read.mean < 1ms, control.latency.users.read.mean > 5ms]
  quorum:
    own:
      # With R = W = 1, two of three replicas lack each of 30 writes a second for 5 ms: about 10 % of the reads.
      - title: has no stale read if its quorums overlap
        set: { clients.users.keys: { uniform: 1 } }
        control: { services.store.options: { readQuorum: 1, writeQuorum: 1 } }
        expect: [stores.store.staleReads == 0%, control.stores.store.staleReads > 2%]
      # Dynamo §4.6. Without fallback replicas, the keys with two copies on the three failed nodes cannot be written: about half.
      - title: stays writable by hinted handoff
        set:
          topology.zones: { a: { nodes: 2 }, b: { nodes: 2 }, c: { nodes: 2 } }
          clients.users.mix: { write: 100% }
          faults: [{ kill: n1, at: 0s }, { kill: n3, at: 0s }, { kill: n5, at: 0s }]
        control: { services.store.options.handoff: "off" }
        expect: [availability.requests > 95%, control.availability.requests < 80%]
  epaxos:
    own:
      # Two hops and three syncs from every zone. Two of three clients of a leader need four hops.
      - title: commits in one round trip from every site
        control: { services.store.replication: multi-paxos }
        expect:
          [latency.users.write.p90 < 15ms, stores.store.fastPathShare > 99%, control.latency.users.write.p90 > 20ms]
      # An election takes at least 0.9 s of these 5 s.
      - title: needs no election after a crash
        set: { warmup: 6s, faults: [{ kill: n1, at: 1s }] }
        control:
          services.store.replication: multi-paxos
          services.store.options: { leaderPreference: voter-order, leaderPreferenceDelay: 1s }
        expect: [latency.users.write.p90 < 30ms, availability.requests > 99%, control.availability.requests < 90%]

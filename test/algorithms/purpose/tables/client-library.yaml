path: services.store.clientLibrary
# A hop takes 5 ms, so a write that goes straight to the leader takes 21 ms, and a redirect adds 10 ms.
scenario:
  duration: 10s
  warmup: 5s
  topology: { nodes: 5, node: { disk: { fsync: 1ms } }, links: { same-zone: { latency: 5ms } } }
  services:
    store: { kind: replicated-store, consensus: raft }
  clients:
    users: { target: store, arrivals: { poisson: 20/s }, mix: { write: 100% }, timeout: 5s }

neutral:
  - title: remembers the leader
    sweep:
      one shard: {}
      four shards: { services.store.shards: 4 }
    expect: &direct [latency.users.write.p99 < 25ms, availability.requests == 100%]

healed:
  - title: finds the leader after two failovers
    set: { warmup: 25s }
    earlierFaults: [{ crash: leader of store, at: 4s, for: 4s }, { isolate: leader of store, at: 12s, for: 4s }]
    expect: *direct

algorithms:
  session-client:
    own:
      # An election takes 0.9 to 2 s: less than the timeout, and at least 9 % of the run.
      - title: hides a failover by retries
        set:
          {
            faults: [{ kill: leader of store, at: 2s }],
            clients.users.retry: { attempts: 50, backoff: 50ms..200ms, budget: unlimited },
          }
        control: { clients.users.retry: none }
        expect: [availability.requests == 100%, control.availability.requests < 95%]
  etcd-client:
    own:
      # Without keep-alive, the follower keeps a third of the requests for the last 8 s of 10.
      - title: drops a silent member only with keep-alive
        set:
          faults: [{ crash: a follower of store, at: 2s }]
          topology.nodes: 3
          services.store.clientLibrary: { etcd-client: { keepAliveTime: 10s, keepAliveTimeout: 3s } }
        control: { services.store.clientLibrary: etcd-client }
        expect: [availability.requests == 100%, control.availability.requests < 85%]
    weaknesses:
      # A follower's forwarding adds 10 ms.
      remembers the leader: &forwarded [latency.users.write.p99 < 35ms, availability.requests == 100%]
      finds the leader after two failovers: *forwarded

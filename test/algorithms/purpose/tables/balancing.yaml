# balancer-sweeps.system.test.ts has more neutral settings. Latencies include a round trip of 0.6 ms.
path: services.web.balancer
scenario:
  duration: 2min
  warmup: 30s
  topology: { nodes: 8, node: { cores: 1 } }
  services:
    web: { kind: pool, serviceTime: { exponential: 50ms } }
  clients:
    users: { target: web, arrivals: { poisson: 112/s }, keys: { uniform: 100000 }, timeout: 30s, retry: none }

settings:
  - &random { services.web.balancer: random }
  - &round-robin { services.web.balancer: round-robin }
  - &light
    topology: { nodes: 4 }
    services.web.serviceTime: { uniform: 40ms..60ms }
    clients.users.arrivals.poisson: 20/s
    clients.users.timeout: 2s
  # Without weights, the six slow servers get 22/s each and can serve 20/s. With them, all are at 63 %.
  - &weights
    title: follows weights that match the speeds
    set:
      duration: 1min
      topology: { zones: { a: { nodes: 8 } }, nodes: { n1: { speed: 4 }, n2: { speed: 4 } }, node: { cores: 1 } }
      services.web.weights: { n1: 4, n2: 4 }
      clients.users.arrivals.poisson: 176/s
    control: { services.web.weights: { n1: 1 } }
    # The share 4/14 is 2.29 times the mean.
    expect: [load.web.peakToMean > 2.2, load.web.peakToMean < 2.4, latency.users.call.mean < 0.2 * control]
  # The servers are nearly always idle. The first gets 9/10 of two servers' requests, or 8/10 of three: 1.8 and 2.4 times the mean.
  - &two-servers
    title: follows the weights of two servers
    set: &tiny
      duration: 1min
      warmup: 1s
      topology.nodes: 2
      services.web.serviceTime: 100us
      services.web.weights: { n1: 9 }
      clients.users.arrivals.poisson: 20/s
    expect: [load.web.peakToMean > 1.7, load.web.peakToMean < 1.9]
  - &three-servers
    title: follows the weights of three servers
    set: { <<: *tiny, topology.nodes: 3, services.web.weights: { n1: 8 } }
    expect: [load.web.peakToMean > 2.25, load.web.peakToMean < 2.55]
  # At a light load, a balancer that only counts requests gives an idle slow server its turn: far more than 1 % take its 500 ms.
  - &slow-server
    title: avoids a slow server even while that is idle
    set:
      topology: { zones: { a: { nodes: 8 } }, nodes: { n1: { speed: 0.1 } } }
      services.web.serviceTime: 50ms
      clients.users.arrivals.poisson: 40/s
    control: { services.web.balancer: least-connections }
    expect: [latency.users.call.p99 < 60ms, control.latency.users.call.p99 > 490ms]
  # One of eight servers leaves, so an eighth of the keys must move. Without hashing, seven eighths do.
  - &consistent
    title: moves only the keys of a server that leaves
    set:
      duration: 1min
      services.web.serviceTime: 5ms
      services.web.operations: [{ at: 30s, scale: 7 }]
      clients.users.keys: { uniform: 1000 }
    control: *random
    expect: [pools.web.keysMoved < 18%, pools.web.affinity > 99%, control.pools.web.keysMoved > 80%]
  # The supermarket model at 70 % load: 1.61 service times with two choices, and 3.33 with one (Mitzenmacher 2001).
  - &two-choices
    title: halves the time of one choice
    set: &large { duration: 30s, warmup: 5s, topology.nodes: 50, clients.users.arrivals.poisson: 700/s }
    control: *random
    expect: [latency.users.call.mean > 74ms, latency.users.call.mean < 89ms, control.latency.users.call.mean > 140ms]
  - &zones
    duration: 20s
    topology: { zones: { a: { nodes: 4 }, b: { nodes: 4 } }, links: { cross-zone: { latency: 10ms } } }
    services.web.serviceTime: 5ms

neutral:
  - title: starves no server at a light load
    set: *light
    # One starved server of four gives 0.75.
    expect: [load.web.jain > 0.9]
  - title: does not oscillate between two busy servers
    set: { duration: 8min, topology.nodes: 2, clients.users.arrivals.poisson: 32/s }
    control: *random
    expect: [latency.users.call.mean < 1.5 * control, availability.requests == 100%]
  # Each caller has half a request in flight, so it knows nearly nothing. A random choice makes M/M/1 at half load: 1 s.
  - title: spreads many callers that each send few requests
    set:
      duration: 1min
      warmup: 5s
      topology.nodes: 50
      services.web.serviceTime: { exponential: 500ms }
      services.web.balancers.instances: 50
      clients.users.arrivals.poisson: 50/s
    expect: [latency.users.call.mean < 1.5s, availability.requests == 100%]

healed:
  - &recovery
    title: gives a paused server its share back
    set: { <<: *light, duration: 3min, warmup: 3min }
    earlierFaults: [{ pause: n1, at: 10s, for: 5s }]
    expect: [load.web.jain > 0.93 * control, latency.users.call.mean < 1.05 * control, availability.requests == 100%]
  - <<: *recovery
    title: gives a slow server its share back
    earlierFaults: [{ slow-cpu: n1, factor: 20, at: 10s, for: 30s }]
  - <<: *recovery
    title: gives an isolated server its share back
    earlierFaults: [{ isolate: n1, at: 10s, for: 20s }]
  - <<: *recovery
    title: gives its share back to a server that had left service discovery
    earlierFaults: [{ crash: n1, at: 10s, for: 80s }]

algorithms:
  random:
    own:
      # M/M/1 at 70 % takes 50 ms / 0.3 = 167 ms, however old the reports are.
      - title: needs no reports, and so does not herd
        set: { services.web.balancers: { poll: 2s } }
        control: { services.web.balancer: join-shortest-queue }
        expect:
          [latency.users.call.mean > 140ms, latency.users.call.mean < 195ms, latency.users.call.mean < 0.5 * control]
  round-robin:
    own:
      # E8/M/1 at 70 %: σ = (1 + (1 − σ) / 5.6)^−8 = 0.513, so a request takes 50 ms / (1 − σ) = 103 ms.
      - title: makes the arrivals at each server regular
        control: *random
        expect:
          [latency.users.call.mean > 90ms, latency.users.call.mean < 116ms, latency.users.call.mean < 0.75 * control]
      - *weights
      - *two-servers
  smooth-weighted-round-robin: { own: [*weights, *two-servers] }
  weighted-random: { own: [*weights, *two-servers] }
  threshold:
    own:
      - title: gains much from few probes
        control: { services.web.balancer: { threshold: { probes: 1 } } }
        expect: [latency.users.call.mean < 0.65 * control]
  least-connections:
    own:
      # Round robin sends 14/s to a server that can serve 5/s.
      - title: keeps the queue of a slow server short
        set: { faults: [{ slow-cpu: n1, factor: 4, at: 0s }] }
        control: *round-robin
        expect: [availability.requests == 100%, latency.users.call.mean < 167ms, control.availability.requests < 95%]
      - *two-servers
  power-of-two: { own: [*two-choices, *two-servers, *three-servers] }
  power-of-d-choices:
    own:
      # The supermarket model has 1.36 service times for three choices.
      - title: gains from a third choice
        set: { <<: *large, services.web.balancer: { power-of-d-choices: { d: 3 } } }
        control: { services.web.balancer: { power-of-d-choices: { d: 1 } } }
        expect:
          [latency.users.call.mean > 62ms, latency.users.call.mean < 74ms, control.latency.users.call.mean > 140ms]
      - { <<: *three-servers, sweep: { three choices: { services.web.balancer: { power-of-d-choices: { d: 3 } } } } }
  envoy-least-request: { own: [*two-choices, *two-servers] }
  join-shortest-queue:
    own:
      # Among 50 servers at 70 %, one is nearly always idle.
      - title: makes nearly no request wait
        set: *large
        control: *random
        expect: [pools.web.wait.mean < 0.05 * control]
      - title: counts the requests in transit
        set:
          duration: 60ms
          warmup: 20ms
          topology: { nodes: 50 }
          services.web.serviceTime: { exponential: 1ms }
          clients.users.arrivals.poisson: 160000/s
        sweep: { one balancer: {}, ten balancers: { services.web.balancers.instances: 10 } }
        control: *random
        expect: [pools.web.wait.mean < 0.5 * control]
      - title: forgets the lost requests of a caller that has crashed
        set:
          topology: { zones: [a] }
          services.web.instances: 4
          services.lb: { kind: load-balancer, instances: 2, target: web }
          clients.users.target: lb
        earlierFaults:
          [{ isolate: web-1, at: 2s, for: 5s }, { crash: lb-1, at: 4s, for: 5s }, { crash: lb-2, at: 4s, for: 5s }]
        expect: [load.web.jain > 0.99]
  join-idle-queue:
    own:
      # Lu et al., theorems 1 and 2: with r = 10 processors a dispatcher, a request takes 1 + λ / ((1 − λ)(1 + r)) = 1.21 service times.
      # They neglect reports that a random request has made stale, so that is a lower bound. Two choices take 1.61.
      - title: beats two choices without asking a server
        set: { <<: *large, services.web.balancers.instances: 5 }
        control: { services.web.balancer: { power-of-two: { load: reported } } }
        expect: [latency.users.call.mean > 58ms, latency.users.call.mean < control]
      - title: finds an idle core on a busy server
        set: { duration: 15s, warmup: 3s, topology: { nodes: 16 }, clients.users.arrivals.poisson: 1024/s }
        sweep:
          fifo: {}
          processor sharing: { services.web.queue: processor-sharing }
          slots that wait:
            {
              services.web.serviceTime: 1us,
              services.web.waitTime: { exponential: 50ms },
              services.web.concurrency: 4,
              topology.node.cores: 1,
            }
          within zones: { services.web.balancer: { zone-aware: { over: join-idle-queue } } }
        control: *round-robin
        # M/M/64 at 80 % hardly waits.
        expect: [latency.users.call.mean < 55ms, latency.users.call.mean < 0.9 * control]
  least-response-time: { own: [*slow-server] }
  peak-ewma: { own: [*slow-server] }
  history-weighted:
    own:
      # Latencies of 150, 50 and 50 ms give Ribbon's weights 100, 200 and 200, and a mean of 70 ms. Equal shares give 83 ms.
      - title: gives a slow server a smaller share
        set:
          topology: { zones: { a: { nodes: 3 } }, nodes: { n2: { speed: 3 }, n3: { speed: 3 } }, node: { cores: 16 } }
          services.web.serviceTime: 150ms
        control: *random
        expect: [latency.users.call.mean > 69ms, latency.users.call.mean < 72ms, control.latency.users.call.mean > 82ms]
  prequal:
    own:
      - *slow-server
      # The paper's setting: many clients, of which each sees few requests, and half of the servers at half speed.
      - title: beats two choices among many balancers and unequal servers
        set:
          duration: 15s
          warmup: 5s
          topology: { nodes: 40 }
          faults: [{ slow-cpu: 20 random nodes, factor: 2, at: 0s }]
          services.web.serviceTime: { exponential: 80ms }
          services.web.queue: processor-sharing
          services.web.balancers.instances: 40
          clients.users.arrivals.poisson: 1050/s
        control: { services.web.balancer: power-of-two }
        expect: [latency.users.call.mean < control, latency.users.call.p99 < control]
  ring-hash: { own: [*consistent] }
  rendezvous: { own: [*consistent] }
  jump-hash: { own: [*consistent] }
  maglev: { own: [*consistent] }
  bounded-load-hash:
    own:
      # The hottest key has 40 % of the requests, which is 3.2 times the mean. The bound of 1.25 is rounded up at 14 requests a server.
      - title: spreads a hot key
        set:
          {
            duration: 1min,
            topology.node.cores: 128,
            services.web.serviceTime: 1s,
            clients.users.keys: { zipf: 1.5, count: 1000 },
          }
        control: { services.web.balancer: { bounded-load-hash: { balance: 1000 } } }
        expect: [load.web.peakToMean < 1.33, control.load.web.peakToMean > 3]
  zone-aware:
    own:
      # Half of the control's requests cross zones twice.
      - &local
        title: keeps requests in their zone
        set: *zones
        control: *round-robin
        expect: [latency.users.call.mean < 6ms, control.latency.users.call.mean > 14ms]
  sticky-sessions:
    weaknesses:
      gives its share back to a server that had left service discovery:
        [load.web.jain < 0.93 * control, availability.requests == 100%]
    own:
      - title: keeps each session on its server
        control: *random
        expect: [pools.web.sessionAffinity == 100%, control.pools.web.sessionAffinity < 15%]
  nearest:
    own:
      - <<: *local
        title: keeps requests in their region
        set:
          {
            <<: *zones,
            topology: { regions: { x: { nodes: 4 }, y: { nodes: 4 } }, links: { cross-region: { latency: 10ms } } },
          }

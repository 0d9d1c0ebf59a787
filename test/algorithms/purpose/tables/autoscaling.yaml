# The main neutral sweep is that of `checkAutoscaler`; see ../autoscaler-sweeps.system.test.ts.
# Unless an experiment says otherwise, the load keeps 5 servers busy.
path: services.web.autoscaler
scenario:
  duration: 30min
  warmup: 30min
  topology: { nodes: 40, node: { cores: 1 } }
  services:
    web: { kind: pool, serviceTime: { exponential: 1s }, balancer: least-connections, initial: 9 }
  clients:
    users: { target: web, arrivals: { poisson: 5/s }, timeout: 1min, retry: none }

neutral:
  # The lowest target is 50 %, or 10 servers. The highest of many reports of 15 s is up to 50 % above the mean.
  - title: keeps a steady pool steady
    sweep:
      short requests:
        { services.web.serviceTime: { exponential: 100ms }, clients.users.arrivals: { poisson: 50/s }, warmup: 5min }
      slow machines: { services.web.scaling.pools: &slow [{ name: slow, nodes: n1..n40, provisioning: 12min }] }
    expect:
      [
        pools.web.readyMean > 5.5,
        pools.web.readyMean < 15,
        pools.web.scalingDecisions <= 15,
        availability.requests > 99.9%,
      ]

healed:
  # The fault saturates the pool. Step scaling removes a server every 5 min, and may stop anywhere from 8 to 12.
  - title: gives back the servers that it added while its machines were slow
    set: { warmup: 90min }
    earlierFaults: [{ slow-cpu: nodes of web, factor: 3, at: 5min, for: 10min }]
    expect:
      [
        pools.web.readyMean <= 1.5 * control,
        pools.web.readyMean > 0.8 * control,
        latency.users.call.mean < 1.2 * control,
      ]

algorithms:
  fixed:
    own:
      # A burst needs 8 servers for 2 min. An autoscaler is down to one by then, which answers at most 180 of 960 requests in time.
      - title: has its servers when a burst comes
        set: { clients.users.arrivals: { on-off: { rate: 8/s, on: 2min, off: 13min } } }
        control: { services.web.autoscaler: horizontal }
        expect: [pools.web.readyMean == 9, availability.requests > 99.9%, control.availability.requests < 50%]

  horizontal:
    own:
      # 12 busy servers at 60 % are 20, less the tolerance of 10 %, or plus 30 % for the highest report.
      - title: grows to the size that its target implies
        set: &more { clients.users.arrivals: { poisson: 12/s }, warmup: 45min }
        sweep:
          cpu: { services.web.autoscaler: { horizontal: { cpu: 60% } } }
          cores: { services.web.autoscaler: { horizontal: { cores: 0.6 } } }
          queue: { services.web.autoscaler: { horizontal: { queue: 0.6 } } }
        control: &fixed { services.web.autoscaler: fixed }
        # Nine servers can answer three quarters of the requests.
        expect:
          &twenty [
            pools.web.readyMean > 18,
            pools.web.readyMean < 26,
            availability.requests > 99.9%,
            control.availability.requests < 76%,
          ]
      # The service time alone has a 99th percentile of 4.6 s.
      - title: keeps the latency near its target
        set: { <<: *more, services.web.autoscaler: { horizontal: { latency: 6s } } }
        control: *fixed
        expect: &fast [latency.users.call.p99 < 6.6s, control.availability.requests < 76%]
      - title: flaps without its stabilization window
        control: { services.web.autoscaler: { horizontal: { downWindow: 0s } } }
        expect: [pools.web.scalingDecisions < 0.5 * control]

  step-scaling:
    own:
      # 12 busy servers are between 50 % and 65 % of 19 to 24.
      - title: grows until the metric is between its thresholds
        set: { <<: *more, warmup: 90min }
        sweep:
          cpu: { services.web.autoscaler: { step-scaling: { up: 65% +2, down: 50% -1 } } }
          queue: { services.web.autoscaler: { step-scaling: { metric: queue, up: 0.65 +2, down: 0.5 -1 } } }
        control: *fixed
        expect: *twenty
      - title: adds servers while the latency is high
        set: { <<: *more, services.web.autoscaler: { step-scaling: { metric: latency, up: 6s +50%, down: "" } } }
        control: *fixed
        expect: *fast
      # 5/s are 0.83/s for each of 6 servers and 0.56/s for each of 9. At 7/s each has 0.78/s, which is no reason for the large step.
      - title: counts the requests of servers that warm up
        set:
          warmup: 0s
          duration: 7min
          services.web.initial: 6
          services.web.autoscaler: { step-scaling: { metric: requests, up: "0.7/s +50%, 1/s +200%", down: "" } }
          clients.users.arrivals: { schedule: [{ rate: 5/s }, { at: 4min, rate: 7/s }] }
        expect: [pools.web.scalingDecisions == 1]

  target-tracking:
    own:
      - title: grows to the size that its target implies
        set: *more
        sweep:
          cpu: { services.web.autoscaler: { target-tracking: { cpu: 60% } } }
          queue: { services.web.autoscaler: { target-tracking: { queue: 0.6 } } }
          machines that take longer than its cooldown:
            services.web.autoscaler: { target-tracking: { requests: 0.6/s, scaleIn: false } }
            services.web.scaling.pools: *slow
        control: *fixed
        expect: *twenty
      # Every minute averages 7.5/s, with a standard deviation of 0.35/s.
      - title: averages pulses over a minute
        set: &pulses
          services.web.initial: 2
          services.web.serviceTime: { exponential: 500ms }
          services.web.autoscaler: { target-tracking: { requests: 1/s } }
          clients.users.arrivals: { on-off: { rate: 15/s, on: 30s, off: 30s } }
        control: { services.web.autoscaler: { target-tracking: { requests: 1/s, period: 0s } } }
        expect: [pools.web.readyMean >= 8, pools.web.readyMean <= 9, control.pools.web.readyMean == 2]
      - title: sees the same average at any interval
        set: *pulses
        sweep:
          5 s: { services.web.scaling.every: 5s }
          1 min: { services.web.scaling.every: 1min }
          5 min: { services.web.scaling.every: 5min }
        expect: [pools.web.readyMean >= 8, pools.web.readyMean <= 9]

  scheduled:
    set: { services.web.autoscaler: { scheduled: { plan: "00:00 9" } } }
    own:
      # It pays for 20 servers for 9 min and for 3 otherwise, which is 4.05 hours.
      - title: is ready for a burst that is in its plan
        set:
          services.web.autoscaler: { scheduled: { plan: "00:07 20; 00:16 3" } }
          clients.users.arrivals: { schedule: [{ rate: 1/s }, { at: 10min, rate: 12/s, for: 5min }] }
        control: { services.web.autoscaler: horizontal }
        expect: [availability.requests == 100%, pools.web.serverHours < 4.2, control.availability.requests < 90%]

  queue-length:
    set: { services.web.autoscaler: { queue-length: { target: 0.6 } } }
    own:
      # On CPU, a saturated pool grows by a quarter in each round of 2 min, so it needs three rounds to get from 9 to 16.
      - title: sees how many servers are missing while the CPU is saturated
        set:
          {
            clients.users.arrivals: { schedule: [{ rate: 5/s }, { at: 5min, rate: 16/s }] },
            clients.users.timeout: 10s,
          }
        control: { services.web.autoscaler: horizontal }
        expect: [pools.web.unanswered < 0.7 * control]
      # 60 % of the cores imply 9 servers, and up to 13 for the highest report.
      - title: settles with a target below its cores
        sweep:
          4 cores:
            {
              topology.node.cores: 4,
              services.web.serviceTime: { exponential: 4s },
              services.web.autoscaler: { queue-length: { target: 2.4 } },
            }
          16 cores:
            {
              topology.node.cores: 16,
              services.web.serviceTime: 16s,
              services.web.autoscaler: { queue-length: { target: 9.6 } },
            }
        expect: [pools.web.readyMean > 7.5, pools.web.readyMean < 13, pools.web.scalingDecisions <= 15]
      # Its caveat: five requests in progress ask for one server.
      - title: shrinks into overload with its default target on one core
        control: { services.web.autoscaler: queue-length }
        expect: [latency.users.call.mean < 0.5 * control]

  predictive:
    own:
      # A burst needs 20 servers. It has them for the horizon, a step, the burst and the window: 13 min of 30.
      - title: is ready for a burst that it has seen twice
        set:
          warmup: 90min
          services.web.autoscaler:
            { predictive: &seasonal { requests: 0.6/s, season: 30min, step: 1min, horizon: 4min, downWindow: 2min } }
          clients.users.arrivals: { on-off: { rate: 12/s, on: 5min, off: 25min } }
          clients.users.timeout: 20s
        control: { services.web.autoscaler: { predictive: { <<: *seasonal, season: 1d } } }
        expect: [availability.requests > 99.9%, pools.web.serverHours < 6, control.availability.requests < 70%]
      - title: flaps without its stabilization window
        set: { duration: 2h }
        control: { services.web.autoscaler: { predictive: { downWindow: 0s } } }
        expect: [pools.web.scalingDecisions < 0.5 * control, pools.web.readyMean > 8.3]

  vertical:
    own:
      # Each server needs 0.56 cores and has 0.4, which answers 72 %. Three steps of 15 % make up for that.
      - title: raises a request that is too small
        set: { warmup: 1h, services.web.scaling.request: 0.4, services.web.dropExpired: true }
        control: *fixed
        expect: [availability.requests > 99.9%, control.availability.requests < 73%]
      # A request takes 1 s on a whole machine. With 0.56 of 4 cores in use, a server is cut to less than half of it.
      - title: lowers a request that is too large
        set: { topology.node.cores: 4 }
        control: *fixed
        expect: [latency.users.call.mean > 2 * control, availability.requests > 99.9%]

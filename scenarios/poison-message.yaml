name: poison-message
description: >
  One message fails at every delivery. Order is kept within each of four partitions, so it blocks a quarter of the keys until it becomes
  a dead letter. `fivenines compare` shows the same with fewer deliveries, and without order.
duration: 4min
runs: 2

services:
  events:
    kind: queue
    instances: 3
    partitions: 4
    poison: {at: [30s]}
    retryDelay: 10s
    maxDeliveries: 10
    objective: 99% within 30s
  worker: {kind: pool, instances: 2, serviceTime: 20ms, consumes: events}

clients:
  producers: {target: events, arrivals: {poisson: 20/s}, keys: {uniform: 1000}}

# Nine delays of 10 s block 5 messages a second.
expect:
  - queues.events.deadLetters == 1
  - queues.events.maxAge > 90s
  - queues.events.maxBacklog > 380
  - queues.events.maxBacklog < 520
  - queues.events.attained < 99%

compare:
  changes:
    three deliveries: {services.events.maxDeliveries: 3}
    no order: {services.events.partitions: none}

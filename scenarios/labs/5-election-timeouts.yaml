name: Is a shorter election timeout always better?
description: >-
  Three Raft replicas talk over links with a varying delay. The leader sends a heartbeat every 50 ms, and crashes after two seconds.
duration: 10s
warmup: 5s
seed: 1

topology: {nodes: 3, links: {same-rack: {latency: {uniform: 10ms..80ms}}}}

services:
  store: {kind: replicated-store, consensus: raft, options: {heartbeatInterval: 50ms, electionTimeout: 300ms..600ms}}

clients:
  users: {target: store, arrivals: {constant: 20/s}, mix: {write: 100%}, timeout: 1s, retry: {attempts: 3}}

faults:
  - {crash: leader of store, at: 2s, for: 1min}

compare:
  vary:
    services.store.options.electionTimeout: [60ms..80ms, 300ms..600ms, 2s..4s]
  controls:
    topology.links.same-rack.latency.uniform: {label: delay of a message, values: [1ms..3ms, 10ms..80ms, 50ms..150ms]}
    topology.nodes: {label: replicas, values: [3, 5]}
  metrics: [availability.requests]
  answerMetric: availability.requests
  answer: "No. {60ms..80ms} of the requests succeed with a timeout of 60 to 80 ms, and {300ms..600ms} with 300 to 600 ms."
  claims:
    - "{300ms..600ms} is best"
    - "{300ms..600ms} > {60ms..80ms}"
  prediction:
    question: Which timeout loses the fewest requests?
    choices: [60 to 80 ms, 300 to 600 ms, 2 to 4 s]
    answer: 300 to 600 ms
  text: |-
    A long timeout leaves a long gap after the crash. With a timeout near the round-trip time, goodput never fully
    returns: elections time out before their votes arrive, and a late message ends the term of a new leader.

    The timeout must be well above the delay of the network. Choose the fastest links, and the shortest timeout works
    too.

name: Three regions
description: >-
  Virginia and Ireland have two replicas each and Tokyo has one, with measured round-trip times between them. Every
  write waits for the nearer remote region, and every read for the next heartbeat round. Losing Virginia's servers
  causes an election if the leader was there, and makes all requests wait for Tokyo. Cutting Tokyo off makes the store
  unavailable to Tokyo's own users for that time.
duration: 10min
runs: 8
seed: 1

topology:
  regions:
    us-east-1: {zones: {use1: {nodes: 2}}}
    eu-west-1: {zones: {euw1: {nodes: 2}}}
    ap-northeast-1: {zones: {apne1: {nodes: 1}}}
  links:
    # Averages of ping between AWS regions, 2020-06-05: github.com/vitorenesduarte/fantoch @aea6e324, latency_aws.
    round-trips:
      us-east-1: {eu-west-1: 70.508ms, ap-northeast-1: 152.425ms}
      eu-west-1: {ap-northeast-1: 204.431ms}

services:
  store: {kind: replicated-store, consensus: raft, options: {electionTimeout: 2s..4s, heartbeatInterval: 400ms}}

clients:
  probes: {kind: probe, target: store, every: 500ms, timeout: 3s, from: each zone}
  web:
    target: store
    arrivals: {poisson: 20/s}
    mix: {read: 80%, write: 20%}
    keys: {zipf: 0.99, count: 1000}
    timeout: 5s
    retry: {attempts: 3}

faults:
  - {outage: region us-east-1, at: 2min, for: 2min}
  - {partition: [region ap-northeast-1, rest], at: 6min, for: 1min}

expect:
  - violations == 0
  - availability.time >= 85%
  - failover.p50 < 15s

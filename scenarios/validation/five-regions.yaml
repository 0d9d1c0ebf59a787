# The checks of `npm run validate -- references` in bench/validation/checks/five-regions.ts. Disks and CPUs take no time.
name: Writes from five regions
description: >-
  One replica and one client in each of five regions, with writes that do not conflict. The latency of each site follows
  from the round trips.
duration: 100s
warmup: 20s

topology:
  regions:
    california: {zones: {ca: {nodes: 1}}}
    oregon: {zones: {or: {nodes: 1}}}
    virginia: {zones: {va: {nodes: 1}}}
    japan: {zones: {jp: {nodes: 1}}}
    europe: {zones: {eu: {nodes: 1}}}
  links:
    # Google Cloud us-west2, us-west1, us-east4, asia-northeast2 and europe-west6, rounded from
    # github.com/vitorenesduarte/fantoch @aea6e324, latency_gcp.
    round-trips:
      california: {oregon: 25ms, virginia: 60ms, japan: 106ms, europe: 147ms}
      oregon: {virginia: 62ms, japan: 98ms, europe: 148ms}
      virginia: {japan: 155ms, europe: 94ms}
      japan: {europe: 240ms}
  node: {disk: {write: 0s, fsync: 0s}}

services:
  store: {kind: replicated-store, replication: epaxos, cpu: {request: 0s, message: 0s}}

clients:
  ca: {target: store, from: region california, arrivals: {poisson: 5/s}, mix: {write: 100%}, keys: {uniform: 1000000}}
  or: {target: store, from: region oregon, arrivals: {poisson: 5/s}, mix: {write: 100%}, keys: {uniform: 1000000}}
  va: {target: store, from: region virginia, arrivals: {poisson: 5/s}, mix: {write: 100%}, keys: {uniform: 1000000}}
  jp: {target: store, from: region japan, arrivals: {poisson: 5/s}, mix: {write: 100%}, keys: {uniform: 1000000}}
  eu: {target: store, from: region europe, arrivals: {poisson: 5/s}, mix: {write: 100%}, keys: {uniform: 1000000}}

name: Should the leader follow the sun?
description: >-
  One replica each runs in Virginia, Ireland and Tokyo. The load peaks in each region in turn, in a day that is
  shortened to twelve minutes. The store's three shards have their leaders all in Virginia, one in each region, or
  wherever the clients' current latency is lowest.
duration: 12min
warmup: 1min
runs: 3
seed: 1

topology:
  regions:
    us-east-1: {zones: {use1: {nodes: 1}}}
    eu-west-1: {zones: {euw1: {nodes: 1}}}
    ap-northeast-1: {zones: {apne1: {nodes: 1}}}
  links:
    # Averages of ping between AWS regions, 2020-06-05: github.com/vitorenesduarte/fantoch @aea6e324, latency_aws.
    round-trips:
      us-east-1: {eu-west-1: 70.508ms, ap-northeast-1: 152.425ms}
      eu-west-1: {ap-northeast-1: 204.431ms}

services:
  store:
    kind: replicated-store
    consensus: raft
    shards: 3
    voters: [n1, n2, n3]
    options: {electionTimeout: 2s..4s, readMode: lease, leaderPreference: nearest, leaderPreferenceDelay: 5s}

clients:
  virginia: {target: store, from: region us-east-1, arrivals: {diurnal: {low: 1/s, high: 60/s, period: 12min, peak: 10min}}, mix: {read: 95%, write: 5%}, keys: {uniform: 1000}, retry: {attempts: 3}}
  ireland: {target: store, from: region eu-west-1, arrivals: {diurnal: {low: 1/s, high: 60/s, period: 12min, peak: 6min}}, mix: {read: 95%, write: 5%}, keys: {uniform: 1000}, retry: {attempts: 3}}
  tokyo: {target: store, from: region ap-northeast-1, arrivals: {diurnal: {low: 1/s, high: 60/s, period: 12min, peak: 2min}}, mix: {read: 95%, write: 5%}, keys: {uniform: 1000}, retry: {attempts: 3}}

expect:
  - violations == 0
  - latency.tokyo.read.mean < 100ms

compare:
  vary:
    services.store.options.leaderPreference:
      label: Leaders
      values:
        All in Virginia: voter-order
        One in each region: weight
        Following the load: nearest
  metrics: [latency.tokyo.read.mean, latency.ireland.read.mean, latency.virginia.read.mean]
  disqualify: false
  answerMetric: latency.tokyo.read.mean
  answer: >-
    Following the load cuts Tokyo's reads from {All in Virginia} to {Following the load}. Virginia pays: its reads
    rise from {latency.virginia.read.mean, All in Virginia} to {latency.virginia.read.mean, Following the load}.
  claims:
    - "{Following the load} is best"
    - "{latency.virginia.read.mean, Following the load} > {latency.virginia.read.mean, All in Virginia}"
  text: |-
    The leader serves reads under its lease, so a read takes one round trip to the leader. With all leaders in
    Virginia, that is almost nothing for local clients, 71 ms for Ireland and 152 ms for Tokyo. With one leader in
    each region, two of three reads go to another region, because keys are assigned to shards by hash.

    The preference “nearest” moves the leaders to the region with the most load. It lowers the mean over all regions
    by a fifth. A leader moves only if the gain is at least 10 % in two consecutive evaluations.

    Literature: A. Sharov et al., "Take me to your leader! Online Optimization of Distributed Storage
    Configurations", VLDB 2015. D. Ongaro, "Consensus: Bridging Theory and Practice", Stanford 2014, §3.10.

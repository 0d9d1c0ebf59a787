name: What does a crash cost, with and without a leader?
description: >-
  Five regions have one replica each, and users whose requests time out after a second. One replica is down for ten
  seconds: the leader in California, or the replica in Europe. A tenth of the writes goes to one hot key.
duration: 30s
warmup: 20s
runs: 8
seed: 1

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

services:
  store: {kind: replicated-store, replication: epaxos}

clients:
  california: {target: store, from: region california, arrivals: {poisson: 20/s}, mix: {write: 100%}, timeout: 1s, keys: {hot-set: {count: 100000, hot: 1, share: 10%}}, retry: {attempts: 3}}
  oregon: {target: store, from: region oregon, arrivals: {poisson: 20/s}, mix: {write: 100%}, timeout: 1s, keys: {hot-set: {count: 100000, hot: 1, share: 10%}}, retry: {attempts: 3}}
  virginia: {target: store, from: region virginia, arrivals: {poisson: 20/s}, mix: {write: 100%}, timeout: 1s, keys: {hot-set: {count: 100000, hot: 1, share: 10%}}, retry: {attempts: 3}}
  japan: {target: store, from: region japan, arrivals: {poisson: 20/s}, mix: {write: 100%}, timeout: 1s, keys: {hot-set: {count: 100000, hot: 1, share: 10%}}, retry: {attempts: 3}}
  europe: {target: store, from: region europe, arrivals: {poisson: 20/s}, mix: {write: 100%}, timeout: 1s, keys: {hot-set: {count: 100000, hot: 1, share: 10%}}, retry: {attempts: 3}}

faults:
  - {crash: n1, at: 5s, for: 10s}

compare:
  vary:
    faults.0.crash:
      label: Crash in
      role: condition
      values:
        California (the leader): n1
        Europe (a follower): n5
    services.store:
      label: Protocol
      values:
        Raft: {kind: replicated-store, consensus: raft, options: {leaderPreference: voter-order, leaderPreferenceDelay: 2s}}
        Multi-Paxos: {kind: replicated-store, consensus: multi-paxos, options: {leaderPreference: voter-order, leaderPreferenceDelay: 2s}}
        Flexible Paxos:
          kind: replicated-store
          consensus: multi-paxos
          options: {phase1Quorum: 4, phase2Quorum: 2, leaderPreference: voter-order, leaderPreferenceDelay: 2s}
        EPaxos: {kind: replicated-store, replication: epaxos}
  metrics: [availability.requests, latency.virginia.write.p99]
  answerMetric: availability.requests
  answer: >-
    A leader's crash lowers Raft's availability to {Raft, California (the leader)}, and a follower's costs nothing.
    EPaxos loses a little in either crash.
  claims:
    - "{Raft, California (the leader)} < {EPaxos, California (the leader)}"
    - "{Raft, Europe (a follower)} == 100%"
    - "{EPaxos, California (the leader)} > 99%"
    - "{EPaxos, California (the leader)} < 100%"
    - "{EPaxos, Europe (a follower)} > 99%"
    - "{EPaxos, Europe (a follower)} < 100%"
  text: |-
    When the leader in California crashes, no site can write until a new leader is elected, and about a second of all
    requests is lost. When the replica in Europe crashes, the protocols with a leader lose nothing.

    EPaxos has no leader and no election. The clients of the crashed replica move to another one. Commands that it had
    in flight are completed by a recovery after one to two seconds, and only the commands of the same keys wait for
    that.

    Literature: F. Ryabinin, A. Gotsman and P. Sutra, "Making Democracy Work: Fixing and Simplifying Egalitarian
    Paxos", OPODIS 2025.

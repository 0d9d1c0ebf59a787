name: A zone outage under each detector
description: >-
  Nine servers run mostly in two zones, and three spare machines stand by. One zone loses power for five minutes,
  which takes down four of the servers. The control plane monitors the nodes over a network that loses 5 % of the
  packets, and at once reschedules the server of any node that it marks failed. A fast detector loses fewer requests
  to dead servers. A hasty one also restarts healthy servers, which are slow while they warm up.
duration: 15min
runs: 5
seed: 1

topology:
  zones: {a: {nodes: 4}, b: {nodes: 4}, c: {nodes: 4}}
  node: {cores: 1}
  links: {cross-zone: {latency: {lognormal: {median: 1ms, p99: 20ms}}, loss: 5%}}

services:
  shop: {kind: pool, serviceTime: {exponential: 100ms}, initial: 9, startUp: {length: 30s, slowdown: 3}}

clients:
  customers: {target: shop, arrivals: {poisson: 45/s}, timeout: 2s, retry: {attempts: 1}}

controlPlane: {detector: phi-accrual, platform: nomad}

faults:
  - {outage: zone a, at: 5min, for: 5min}

expect:
  - violations == 0
  - availability.requests > 96%
  - detection.control-plane.timeToFullDetection.max < 10s
  - detection.control-plane.falsePositives < 3

compare:
  vary:
    controlPlane:
      label: who finds out
      values:
        timeout 2 s: {detector: {fixed-timeout: {heartbeatInterval: 1s, timeout: 2s}}, platform: nomad}
        timeout 3 s: {detector: {fixed-timeout: {heartbeatInterval: 1s, timeout: 3s}}, platform: nomad}
        timeout 30 s: {detector: {fixed-timeout: {heartbeatInterval: 1s, timeout: 30s}}, platform: nomad}
        φ as Akka: {detector: phi-accrual, platform: nomad}
        φ as Cassandra: {detector: {phi-accrual: {estimate: exponential}}, platform: nomad}
        SWIM: {detector: swim, platform: nomad}
        Lifeguard: {detector: lifeguard, platform: nomad}
  metrics:
    - availability.requests
    - detection.control-plane.falsePositives
    - detection.control-plane.timeToFullDetection.mean
  text: |-
    As long as the four dead servers get requests, four ninths of all requests fail. After that, the other five are
    overloaded until the replacements are warm. A long timeout is therefore expensive: 30 s loses about 1 % more of all
    requests than the 5 s of the φ detector.

    A very short timeout is worse. With 2 s, two consecutive lost heartbeats mark a node failed, which happens every
    half minute. Thirty false positives in fifteen minutes keep so many servers cold that one request in ten is lost,
    with or without an outage. With 3 s they are rare, but still cancel the gain from faster detection.

    Between these extremes the detectors hardly differ. SWIM is slower than φ, because it probes indirectly and lets
    suspects refute. That gains little here, where φ has no false positives either.

    Literature: N. Hayashibara et al., "The φ accrual failure detector", SRDS 2004. A. Dadgar, J. Phillips and J. Currey,
    "Lifeguard: Local health awareness for more accurate failure detection", DSN 2018.

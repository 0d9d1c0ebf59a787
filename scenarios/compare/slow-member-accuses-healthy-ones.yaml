name: A slow member accuses healthy ones
description: >-
  Thirty-two members monitor each other. One is starved of CPU for 16 of every 20 seconds: its incoming messages wait,
  while its timers still fire. Another member really crashes, three times.
duration: 5min
runs: 5
seed: 1

topology: {nodes: 32}

services:
  members: {kind: membership, detector: lifeguard}

faults:
  - {slow-cpu: n1, factor: 1000000, every: 20s, for: 16s}
  - {crash: n32, at: [45s, 145s, 245s], for: 40s}

expect:
  - detection.members.falsePositives < 5
  - detection.members.timeToFullDetection.max < 20s

compare:
  vary:
    services.members.detector:
      label: detector
      values:
        SWIM: swim
        + Buddy: {swim: {buddy: true}}
        + LHA-Probe: {swim: {lhaProbe: true}}
        + LHA-Suspicion: {swim: {lhaSuspicion: true}}
        Lifeguard: lifeguard
  metrics:
    - detection.members.falsePositives
    - detection.members.timeToFullDetection.mean
    - detection.members.messages
  text: |-
    The slow member probes healthy members, processes none of their acknowledgements in time, and suspects them. It
    also misses their refutations, and so declares them dead. There are 130 false positives in five minutes, nearly
    all from this one member. An orchestrator that trusts it would move work away from healthy nodes.

    Lifeguard makes a member consider that it may be slow itself. With LHA-Probe, it lengthens its timeouts as it
    misses acknowledgements, which also halves the messages of the whole group. With LHA-Suspicion, a suspect has
    longer to refute unless other members confirm the suspicion, and here none does. Real crashes are detected as fast
    as before, because all members confirm them. The Buddy System tells suspects of the suspicion sooner, which
    changes nothing here.

    Literature: A. Dadgar, J. Phillips and J. Currey, "Lifeguard: Local health awareness for more accurate failure detection",
    DSN 2018.

name: Members that watch over each other
description: >-
  SWIM runs on nodes whose messages cost no CPU time. The checks (npm run validate -- references) crash members repeatedly and
  count the protocol periods until the first detection.
duration: 2min
runs: 1
seed: 1

topology: {nodes: 10, node: {clock: {drift: 0ppm}}}

services:
  members:
    kind: membership
    detector: {swim: {targets: random, exchangeInterval: 1h, reconnectInterval: 1h}}
    messageCost: 0us

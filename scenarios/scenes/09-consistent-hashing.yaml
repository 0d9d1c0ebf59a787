name: Consistent hashing when a server leaves
description: >-
  Eight users, A to H, are hashed onto a ring, and each goes to the server that has the colour of its arc. While a
  server restarts, only its own users move to another server and back, and all others stay where they are.
duration: 16s
warmup: 2s
runs: 1
seed: 33

topology:
  nodes: 5

services:
  web:
    kind: pool
    serviceTime: {uniform: 20ms..40ms}
    balancer: {ring-hash: {virtualNodes: 3}}
    balancers: {discovery: 50ms}
    drain: 1s
    startUp: {readiness: 1s}
    releases: [{at: 2s, batch: 1, pause: 1.5s}]

clients:
  users: {target: web, arrivals: {poisson: 25/s}, keys: {uniform: 8}, timeout: 2s}

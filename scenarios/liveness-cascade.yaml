name: A liveness cascade
description: >-
  Four servers at 80 % load answer their liveness checks from the request queue. One is down for 20 s. The queues of
  the others grow, their checks time out, and the orchestrator restarts them, which overloads those that remain. The
  restarts go on long after the first server is back. With `--set services.web.healthChecks.queued=false` the queues
  drain, and hardly a request is lost.
duration: 3min
warmup: 5s
runs: 2
seed: 1

services:
  web:
    kind: pool
    instances: 4
    node: {cores: 1}
    serviceTime: 100ms
    healthChecks: {every: 2s, timeout: 1s, unhealthyAfter: 3, healthyAfter: 1, queued: true}

clients:
  users: {target: web, arrivals: {poisson: 34/s}, timeout: 10s, retry: none}

faults:
  - {crash: web-1, at: 20s, for: 20s}

repair:
  liveness:
    when: unhealthy
    service: web
    do: {restart: {takes: 20s}}
    coolDown: 25s
    budget: {actions: 100, per: 1h}
    maxBroken: 100%

expect:
  - violations == 0
  - repair.restart.needless >= 5
  - availability.requests < 85%

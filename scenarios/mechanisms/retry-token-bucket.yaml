name: A token bucket limits retries
description: >-
  Half of all attempts fail. Each successful call earns a tenth of a retry, and the bucket is soon empty. So the share s
  of successful calls solves s = 0.5 × (1 + 0.1 s), which gives 52.6 %, with 1.05 attempts for each call. Three attempts
  without a limit would give 87.5 %, with 1.75 attempts.
duration: 10min
warmup: 30s
runs: 2

services:
  web: {kind: pool, instances: 2, endpoints: {search: {serviceTime: 1ms, errors: 50%}}}

clients:
  users:
    target: web
    arrivals: {constant: 100/s}
    retry: {attempts: 3, on: [error], policy: token-bucket}

expect:
  - availability.requests > 52%
  - availability.requests < 53.3%
  - pools.web.retryShare > 4.9%
  - pools.web.retryShare < 5.1%
  - policies.users.tokens < 1

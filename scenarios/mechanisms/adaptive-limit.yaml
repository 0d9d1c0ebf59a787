name: An adaptive limit keeps an overloaded server useful
description: >-
  A slow CPU leaves a server 100 of the 200 requests a second. Without admission control its queue fills, and every
  answer comes after the caller's timeout. The limit falls whenever a request takes more than 100 ms, which is ten
  requests' work, and it rises by one for each faster request. So it reaches about 20 before the first slow request ends,
  and no request takes much more than 200 ms. A limit of at least 2 keeps the server busy, so half of the requests
  succeed.
duration: 2min
warmup: 10s
runs: 2

services:
  web:
    kind: pool
    instances: 1
    node: {cores: 1}
    serviceTime: 4ms
    admission: {adaptive-limit: {latency: 100ms, min: 2}}

clients:
  users: {target: web, arrivals: {constant: 200/s}, timeout: 1s, retry: none}

faults:
  - {slow-cpu: web-1, factor: 2.5, at: 0s}

expect:
  - availability.requests > 49.8%
  - availability.requests < 50.2%
  - latency.users.call.max < 220ms
  - policies.web.overLimit > 11950
  - policies.web.overLimit < 12050

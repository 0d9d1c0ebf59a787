name: A resolver hides a part of an outage
description: >-
  The name server is down from 10 s to 50 s. Requests succeed until the cached answer expires at 30 s. Load the kind
  with --plugin examples/plugins/resolver.ts
duration: 100s
warmup: 0s

services:
  dns: { kind: resolver, instances: 2, ttl: 30s, calls: [{ target: name-server }] }
  name-server: { kind: external, outages: [{ at: 10s, for: 40s }] }

clients:
  users: { target: dns, arrivals: { constant: 10/s }, timeout: 1s }

expect:
  - resolver.dns.hits >= 7/s

# The freeze fails 5 requests a second for 50 s. The slow CPU fails the 2 a second of the impatient client, and the 80 a second of the users
# only while they wait for over 10 s. So the freeze dominates for about 20 s, which have 140 failures, but has 250 of its own.
name: cause beyond its period
duration: 80s
warmup: 2s
controlPlane: off
services:
  admin: { kind: pool, instances: 1, serviceTime: 1ms }
  web: { kind: pool, instances: 1, node: { cores: 1 }, serviceTime: 1ms, queue: 10000 }
clients:
  office: { target: admin, arrivals: { constant: 5/s }, timeout: 100ms, retry: none }
  impatient: { target: web, arrivals: { constant: 2/s }, timeout: 20ms, retry: none }
  users: { target: web, arrivals: { constant: 80/s }, timeout: 10s, retry: none }
faults:
  - { name: freeze, pause: admin-1, at: 10s, for: 50s }
  - { name: throttle, slow-cpu: web-1, factor: 25, at: 10s, for: 50s }

name: Which database queue lets empty caches recover?
description: >-
  Four cache servers keep all but a few reads away from a small database. Two of them restart, which takes a second,
  and come back empty.
duration: 2min
warmup: 5s
runs: 4
seed: 1

services:
  cache: {kind: cache, instances: 4, origin: db, capacity: 1000, timeout: 1s}
  db: {kind: pool, instances: 1, serviceTime: 50ms, queue: 20}

clients:
  users: {target: cache, arrivals: {poisson: 400/s}, keys: {zipf: 0.99, count: 5000}, timeout: 2s, attemptTimeout: 2s, retry: {attempts: 3, budget: 20%}}

faults:
  - {wipe: cache-1 and cache-2, at: 20s, for: 1s}

expect:
  - availability.requests > 97%
  - caches.cache.stillCold == 0

compare:
  vary:
    services.db.queue:
      label: Database queue
      values:
        Long FIFO: 1024
        Short FIFO: 20
        LIFO: lifo
  metrics: [availability.requests, caches.cache.stillCold, caches.cache.warmUp]
  disqualify: false
  answerMetric: availability.requests
  answer: >-
    A short or LIFO queue: the caches are warm after about {caches.cache.warmUp, Short FIFO}. Behind a long queue they
    stay cold, and availability is {Long FIFO}.
  claims:
    - "{caches.cache.stillCold, Short FIFO} == 0"
    - "{caches.cache.stillCold, LIFO} == 0"
    - "{caches.cache.warmUp, LIFO} < 30s"
    - "{caches.cache.stillCold, Long FIFO} == 2"
    - "{Long FIFO} < {Short FIFO}"
  text: |-
    The database can answer 80 reads a second, and usually gets about 15. The two empty servers send it 200. With a
    long queue (1024 places), a fill waits for 13 s and is answered long after the cache has given up on it. The
    database stays fully busy and fills nothing. This is a metastable failure.

    It ends if some fills succeed. A short queue (20 places) refuses most of them and answers the others in time, and
    a last-in-first-out queue answers the newest. Each answer takes load off the database. Coalescing (--set
    services.cache.coalesce=true) does not help, because the misses are for thousands of different keys.

    Literature: N. Bronson, A. Aghayev, A. Charapko and T. Zhu, "Metastable failures in distributed systems", HotOS 2021.

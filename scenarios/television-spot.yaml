name: A television spot, replayed
description: >-
  The load is a shop's visits per minute on one evening, from a table like a web analytics export. The autoscaler
  follows the normal curve without losses. At 20:15 a television advert quadruples the load within a minute. New
  machines arrive later than the users' timeout. Long after the peak, the servers are still working through requests
  that have timed out, and that causes most of the losses. To see the recording: fivenines load
  scenarios/recordings/shop-evening.csv
duration: 2h
warmup: 5min
runs: 3
seed: 1

topology:
  nodes: 24
  node: {cores: 1}

services:
  shop:
    kind: pool
    serviceTime: {exponential: 100ms}
    balancer: least-connections
    initial: 5
    autoscaler: {horizontal: {cpu: 60%}}
    scaling: {min: 2, max: 24, provisioning: 97s}

clients:
  visitors:
    target: shop
    arrivals: {rates: {file: recordings/shop-evening.csv, time: minute, rate: visits, per: 1min, start: 3h}}
    timeout: 3s
    retry: {attempts: 1}

expect:
  - violations == 0
  - availability.requests < 99.9%
  - availability.requests > 90%

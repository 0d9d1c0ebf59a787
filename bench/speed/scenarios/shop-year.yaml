name: Three-tier shop
description: An edge, autoscaled web servers, a cache and a database on 27 nodes, with about 330 faults in the year.
duration: 1y
runs: 1
topology:
  zones: { a: { nodes: 9 }, b: { nodes: 9 }, c: { nodes: 9 } }
services:
  edge:
    kind: pool
    nodes: [n1, n10, n19]
    serviceTime: 1ms
    concurrency: 200
    healthChecks: {}
    calls: [{ target: web, share: 60% }]
  web:
    kind: pool
    nodes: [n2..n7, n11..n16, n20..n25]
    serviceTime: { lognormal: { median: 30ms, p99: 200ms } }
    balancer: least-connections
    healthChecks: {}
    autoscaler: { horizontal: { cpu: 60% } }
    scaling: { min: 12, max: 18 }
    calls:
      - { target: cache }
      - { target: db, share: 20% }
      - { target: db, share: 5%, write: true }
    releases:
      - at: 3d
        strategy: { canary: { steps: [{ share: 10%, for: 10min }] } }
        bad: { errors: 20% }
        analysis: { errors: { expr: errors > 5%, window: 1min } }
  cache:
    kind: pool
    nodes: [n8, n17, n26]
    serviceTime: 200us
    balancer: ring-hash
    healthChecks: {}
  db:
    kind: replicated-store
    replication: primary-backup
    nodes: [n9, n18, n27]
    options: { acknowledge: semi-synchronous, failureTimeout: 30s }
clients:
  users: { target: edge, arrivals: { diurnal: { low: 50/s, high: 500/s } }, timeout: 3s }
  probes: { kind: probe, target: edge, every: 10s }
faults:
  - { crash: each node, mtbf: { exponential: 30d }, repair: 10min }
  - { outage: a random zone, every: { exponential: 1y }, for: 2h }
alerts: sre-workbook
repair: people

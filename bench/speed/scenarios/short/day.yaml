# A bad release fails 20 % of the requests for 10 minutes at the daily peak, which is 0.23 % of all.
name: day
duration: 1d
topology: { zones: [a, b, c] }
services:
  web:
    kind: pool
    instances: 4
    serviceTime: { lognormal: { median: 20ms, p99: 100ms } }
    healthChecks: { every: 2s }
    autoscaler: { horizontal: { cpu: 50% } }
    scaling: { min: 3, max: 12 }
    releases: [{ at: 14h, strategy: rolling, bad: { chance: 100%, errors: 20%, revertAfter: 10min } }]
clients:
  users: { target: web, arrivals: { diurnal: { low: 100/s, high: 500/s } }, timeout: 2s, retry: none }
faults:
  - { crash: web-1, at: 9h, for: 20min }
expect: [availability.requests >= 99.72%, availability.requests <= 99.81%]

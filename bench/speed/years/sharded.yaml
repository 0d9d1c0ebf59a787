# 3.9 to 8.6 s a year by request: a range loses its leader 4.06 times for 0.8 to 2 s, and has no quorum for 0.6 s.
name: sharded
duration: 1y
topology: { zones: [a, b, c] }
services:
  db: { kind: sharded-store, instances: 6, ranges: 30, partitioning: hash, options: { electionTimeout: 1s..2s } }
clients:
  apps:
    {
      target: db,
      arrivals: { poisson: 1000/s },
      mix: { read: 90%, write: 10% },
      keys: { uniform: 100000 },
      timeout: 500ms,
    }
faults:
  - { crash: each node, mtbf: { exponential: 90d }, repair: 10min }
expect: [availability.requests >= 99.9999727%, availability.requests <= 99.9999876%]

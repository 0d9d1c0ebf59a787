name: A year of etcd with monthly crashes
duration: 1y
services:
  db: { kind: replicated-store, product: etcd, instances: 3 }
clients:
  users: { target: db, arrivals: { poisson: 100/s } }
faults: [{ crash: a random node, every: { exponential: 30d }, for: 10min }]

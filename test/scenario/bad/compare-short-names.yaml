name: Bad
duration: 5s
services:
  kv: {kind: replicated-store, consensus: raft, instances: 3}
clients:
  users: {target: kv, arrivals: {poisson: 10/s}, mix: {read: 90%, write: 10%}}
compare:
  vary: {services.kv.consensus: [raft, multi-paxos]}
  metrics: [p99, througput, read p100, failover]

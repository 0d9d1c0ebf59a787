name: hashicorp/raft with local reads
duration: 10s
topology: { nodes: 3 }
services:
  kv: { kind: program, program: { hashicorp-raft: { bug: stale-read } } }

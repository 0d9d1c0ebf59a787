name: hashicorp/raft without a sync of its log
duration: 10s
topology: { nodes: 3 }
services:
  kv: { kind: program, program: { hashicorp-raft: { bug: missing-sync } } }

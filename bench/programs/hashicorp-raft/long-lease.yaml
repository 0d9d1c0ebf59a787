name: hashicorp/raft with a read lease that outlasts an election
duration: 10s
topology: { nodes: 3 }
services:
  kv: { kind: program, program: { hashicorp-raft: { bug: long-lease } } }

name: idempotent
duration: 10s
topology: { nodes: 2 }
services:
  app: { kind: program, program: { app: { idempotent: true } } }
  db: { kind: program, program: store, instances: 1 }

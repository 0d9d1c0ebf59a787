name: One run of a framework
duration: 10s
warmup: 0s
runs: 1
topology: { nodes: 1 }
services:
  app: { kind: program, program: framework, restartAfter: 1h }

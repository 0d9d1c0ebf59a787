name: Bad
duration: 1h
topology: {nodes: 4}
services:
  web:
    kind: pool
    serviceTime: 1ms
    calls:
      - {target: batch}
      - {target: stoer}
      - {target: cache, write: true}
      - {target: store, write: true, hedge: {after: 10ms}}
      - {target: store, timeout: 1s, attemptTimeout: 2s}
      - {share: 10%}
  cache: {kind: pool, serviceTime: 1ms}
  store: {kind: replicated-store, consensus: raft}
  batch: {kind: batch, scheduler: random}

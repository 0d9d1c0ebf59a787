name: Bad
duration: 1h
topology: {nodes: 3}
services:
  store: {kind: replicated-store, consensus: raft}
clients:
  web: {target: store, arrivals: {rates: no-rate.csv}}
  more: {target: store, arrivals: {timestamps: no-time.csv}}
  shop: {target: store, arrivals: {rates: unnamed.csv}}

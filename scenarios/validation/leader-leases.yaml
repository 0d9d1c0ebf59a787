name: Take-overs of a lease
description: >-
  One worker leads with client-go's lease and its default options, and one is a candidate. The checks (npm run
  validate -- references) crash the leader repeatedly, or isolate it while the candidate's clock runs fast, and measure when
  each worker leads.
duration: 1min
runs: 1
seed: 1

topology: {nodes: 5, node: {clock: {drift: 0ppm}}}

services:
  store:
    {kind: replicated-store, consensus: raft, nodes: n1..n3, options: {heartbeatInterval: 5s, electionTimeout: 20s..40s}}
  workers: {kind: worker-group, nodes: [n4, n5], store: store, election: client-go, writeEvery: 1min}

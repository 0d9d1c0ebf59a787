name: Stragglers
description: >-
  Each job has fifty tasks, and one task in thirty is a straggler that takes eight times as long, as with a bad disk
  or a noisy neighbour. A job finishes with its slowest task. With speculative execution, the cluster starts a second
  copy of a slow task and uses the one that finishes first.
duration: 3h
warmup: 20min
runs: 5
seed: 1

topology:
  nodes: 20
  node: {cores: 8}

services:
  grid: {kind: batch, scheduler: least-allocated, memory: 64GiB, speculation: {slowerThan: 1.5, finishedShare: 75%, maxShare: 10%}}

jobs:
  etl: {target: grid, arrivals: {poisson: 50/h}, tasks: 50, runtime: {lognormal: {median: 60s, p99: 90s}}, straggler: {chance: 3%, factor: 8}}

compare:
  vary:
    services.grid.speculation:
      label: second copies
      values:
        none: {maxShare: 0%}
        usual: {slowerThan: 1.5, finishedShare: 75%, maxShare: 10%}
        late: {slowerThan: 3, finishedShare: 75%, maxShare: 10%}
        of most tasks: {slowerThan: 1.1, finishedShare: 10%, maxShare: 100%}
        few: {slowerThan: 1.5, finishedShare: 75%, maxShare: 2%}
    jobs.etl.arrivals.poisson: {label: jobs, values: [50/h, 120/h]}
  metrics: [batches.grid.response.etl.p90, batches.grid.response.etl.mean, batches.grid.copies, batches.grid.wasted]
  text: |-
    Only 3 % of the tasks are stragglers, but four jobs in five have one: 1 − 0.97⁵⁰. Without speculation, a job with
    one minute of work takes seven minutes on average. Copying every task that exceeds 1.5 times the median, once
    three quarters of the job have finished, cuts the mean to little more than a third and wastes 7 % of the work.

    Waiting for three times the median is worse in both metrics, because the straggler has wasted more time by then.
    Limiting copies to 2 % of the tasks, one per job, loses most of the gain, since many jobs have two stragglers.
    Copying most tasks is the fastest while the cluster has spare capacity, and wastes the most.

    At 120 jobs an hour the cluster is more than three quarters full. The ranking stays the same, but the p90 grows
    most with speculation, because copies also have to wait for a slot.

    Literature: J. Dean and S. Ghemawat, "MapReduce: Simplified Data Processing on Large Clusters", OSDI 2004
    (backup tasks). M. Zaharia et al., "Improving MapReduce Performance in Heterogeneous Environments", OSDI
    2008. J. Dean and L. A. Barroso, "The Tail at Scale", Communications of the ACM 2013.

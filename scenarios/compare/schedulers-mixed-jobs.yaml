name: Schedulers on mixed jobs
description: >-
  Four users share ten machines. They submit short reports of high priority, bursts of large analyses, jobs that need
  much memory and few cores, and training jobs whose sixteen tasks must start together. The total demand is close to
  the cluster's capacity.
duration: 3h
warmup: 30min
runs: 5
seed: 1

topology:
  nodes: 10
  node: {cores: 8}

services:
  grid: {kind: batch, scheduler: random, memory: 32GiB}

jobs:
  reports: {target: grid, user: ann, priority: 10, arrivals: {poisson: 20/min}, tasks: 1, runtime: {exponential: 20s}, memory: 1GiB}
  analyses: {target: grid, user: bob, arrivals: {on-off: {rate: 6/min, on: 5min, off: 12min}}, tasks: 10..30, runtime: {lognormal: {median: 50s, p99: 5min}}, memory: 2GiB}
  genomes: {target: grid, user: cleo, arrivals: {poisson: 1/min}, tasks: 4, runtime: {exponential: 2min}, memory: 14GiB}
  training: {target: grid, user: dan, arrivals: {poisson: 6/h}, tasks: 16, cores: 2, runtime: {exponential: 5min}, memory: 4GiB, gang: true}

compare:
  vary:
    services.grid.scheduler:
      - first-come-first-served
      - priority
      - dominant-resource-fairness
      - history-based
      - random
      - least-allocated
      - most-allocated
      - balanced-allocation
      - best-fit
  metrics:
    - batches.grid.response.reports.p90
    - batches.grid.response.training.mean
    - batches.grid.response.genomes.mean
    - batches.grid.response.analyses.mean
    - batches.grid.fairness
    - batches.grid.wasted
  text: |-
    Compare the response times user by user, because no scheduler is best for all. With first come, first served, a
    burst of bob's analyses delays every later job: a report of twenty seconds takes twenty minutes at p90. All
    schedulers that use priorities finish it within a minute by preempting other tasks, which shows as wasted work.
    Fair sharing and shortest-first ignore priorities but are just as fast, because reports are small.

    Dominant resource fairness serves the user with the smallest share of the resource that the user needs most. That
    helps cleo's genome jobs, which need memory but few cores. The history-based scheduler runs the shortest predicted
    job first. It helps those jobs as much, and is best for the analyses.

    The placement rule (best fit, most or least allocated, balanced, random) makes no significant difference in a few
    runs; the order of the jobs matters more. Gangs wait the longest, because sixteen slots must be reserved until all
    are free at once.

    Literature: A. Ghodsi et al., "Dominant Resource Fairness", NSDI 2011. D. Tsafrir, Y. Etsion and D.
    Feitelson, "Backfilling Using System-Generated Predictions Rather than User Runtime Estimates", IEEE TPDS
    2007. A. Verma et al., "Large-Scale Cluster Management at Google with Borg", EuroSys 2015. D. Feitelson and
    A. Weil, "Utilization and Predictability in Scheduling the IBM SP2 with Backfilling", IPPS 1998.

/**
 * The answers of the scenarios that lose no request, for which the report's own answer does not say what the file shows. A slot names a
 * metric, `firstElection.time` or `firstElection.term`, and gets its value from the file's runs.
 */
export const WRITTEN_ANSWERS: Readonly<Record<string, string>> = {
  'scenes/09-consistent-hashing.yaml':
    'When one of five servers leaves or returns, {pools.web.keysMoved} of the keys move to another server on average.',
  'scenes/15-lesson-balancing.yaml':
    'A guided lesson. Without your help, a slow server and a rush hour make requests take up to {latency.users.call.max}, and the autoscaler resizes the pool {pools.web.scalingDecisions} times.',
  'mechanisms/redundancy.yaml':
    'With two copies, a request takes {latency.users.call.mean} on average. Queueing theory gives 2 s for one copy.',
  'mechanisms/shortest-remaining-time.yaml':
    'A request takes {latency.users.call.mean} on average. Queueing theory gives 200 ms for first in, first out.',
  'scenes/16-cold-cache.yaml':
    'Misses reach the database at up to {caches.cache.originPeak}. The slowest request takes {latency.users.call.max}, and the median one {latency.users.call.p50}.',
  'slow-disk.yaml':
    'Two fast disks of three are enough to commit: the median write takes {latency.web.write.p50}, and the 99th percentile is {latency.web.write.p99}.',
  'bridge-partition.yaml':
    'Raft with pre-vote keeps working through the partial partition: the slowest write takes {latency.probes.write.max}.',
  'leader-by-weight.yaml':
    'With two of four replicas down, the others still have three of five votes, and availability is {availability.time}.',
  'membership-change.yaml':
    'The store replaces all of its members while it answers {availability.requests} of the requests. The slowest write takes {latency.web.write.max}.',
  'scenes/01-first-election.yaml':
    'Five followers have a leader after {firstElection.time}, in term {firstElection.term}. A write then takes {latency.ann.write.max}.',
  'scenes/02-split-vote.yaml':
    'After the split vote, the first leader is elected in term {firstElection.term}, at {firstElection.time}.',
  'scenes/03-log-repair.yaml':
    'Writes do not wait for the partitioned follower, which gets them later: the slowest takes {latency.ann.write.max}.',
  'scenes/05-why-a-majority.yaml':
    'The larger side has a new leader after {failover.max}. The write during the partition takes {latency.ann.write.max}.',
  'scenes/07-paxos.yaml':
    'A write needs only phase 2, and takes {latency.ann.write.mean} on average. After the leader crashes, a new one works within {failover.max}.',
  'scenes/13-lesson-raft.yaml':
    'A guided lesson. Three servers elect a leader after {firstElection.time}; you then write a value and crash that leader.',
  'scenes/14-lesson-paxos.yaml':
    'A guided lesson. A proposer completes phase 1 after {firstElection.time}; you then crash it halfway through phase 2.',
  'scenes/17-epaxos.yaml':
    '{stores.store.fastPathShare} of the commands commit after one round trip. The two conflicting writes take {latency.ann.write.max} and {latency.bob.write.max}.',
  'scenes/08-chain.yaml':
    'The write that meets the crash of a middle replica takes {latency.ann.write.max}. A read at the tail takes {latency.ann.read.max}.',
  'storage/hot-range-splits.yaml':
    'One range starts with all requests. With the splits, the busiest range gets {ranges.db.hottestRange} of them, averaged over the run.',
  'storage/sequential-keys.yaml':
    'The busiest range gets {ranges.by-range.hottestRange} of the writes if keys are partitioned by range, and {ranges.by-hash.hottestRange} if by hash.',
  'storage/node-joins-and-leaves.yaml':
    'The store moves {ranges.db.bytesMoved}, where at least {ranges.db.leastBytesMoved} must move. The longer rebalancing takes {ranges.db.timeToConverge}.',
  'protocol-upgrade.yaml':
    'Through an upgrade, a crash, a rollback and a second upgrade, {availability.requests} of the requests succeed. The slowest write takes {latency.users.write.max}.',
};

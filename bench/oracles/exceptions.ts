/** The settings that rightly have no effect on a subject, and get no warning. */

interface Exception {
  /** Matches the names of checks. */
  readonly checks: RegExp;
  readonly reason: string;
}

export const EXCEPTIONS: readonly Exception[] = [
  {
    checks: /^fault clock-(skew|jump): (?!quorum|worker-group)/,
    reason: 'The service measures time on the monotonic clock. That it tolerates a wrong wall clock is the result.',
  },
  {
    checks: /^(fault clock-(drift|rush)|node.clock.drift): (pool|look-aside|read-through|(plain-)?definition|plug-in)$/,
    reason: 'No timer of these servers fires, and no decision of theirs is close to a time limit.',
  },
  {
    checks: /^node.disk.groupCommit: (?!sharded-store|.*definition)/,
    reason: 'The only process on the disk batches its writes itself, and never has two syncs in flight.',
  },
  {
    checks: /^node.cores: (program|membership)$/,
    reason: 'Each node has one process with one thread, which uses one core of any number.',
  },
  {
    checks: /^(fault outage|links\.\w+): external$/,
    reason: 'An external service lies outside the topology, and its latency includes the network.',
  },
  {
    checks: /^policy.write: call of queue$/,
    reason: 'Every call to a queue publishes a message.',
  },
];

/** The properties by which a planted bug may show, grouped by its effect. Any of them counts as finding it. */

/** A committed entry is lost or replaced. */
export const LOST = [
  'commit-quorum',
  'durable-acknowledgement',
  'leader-completeness',
  'state-machine-agreement',
  'linearizability',
];

/** Two configurations have quorums that do not intersect. */
export const SPLIT = [...LOST, 'quorum-intersection', 'configuration-agreement', 'election-safety'];

/** The cluster stops making progress. */
export const STUCK = ['liveness', 'bounded-response'];

/** A Raft log lacks an entry that it must have. */
export const LOST_ENTRY = ['leader-completeness', 'state-machine-agreement', 'durable-acknowledgement', 'log-matching'];

/** One term has two leaders, or a replica votes twice in it. */
export const TWO_LEADERS = ['election-safety', 'one-vote-per-term'];

/** Paxos chooses two values for one slot. */
export const TWO_VALUES = [...LOST, 'one-value-per-ballot'];

/** An acceptor goes back on its promise. */
export const BROKEN_PROMISE = ['promise-kept', 'ballot-monotonicity', 'monotonic-term'];

/** A replication scheme loses an acknowledged write. */
export const LOST_UPDATE = ['acknowledged-writes-kept', 'linearizability', 'update-propagation', 'log-matching'];

/** EPaxos replicas order commands differently. */
export const DISAGREEMENT = ['dependency-agreement', 'execution-order'];

/** The properties by which a mistake in consensus may show, by what it does. Any of them counts as finding it. */

export const LOST = [
  'commit-quorum',
  'durable-acknowledgement',
  'leader-completeness',
  'state-machine-agreement',
  'linearizability',
];
export const SPLIT = [...LOST, 'quorum-intersection', 'configuration-agreement', 'election-safety'];
export const STALE_READ = ['linearizability'];
export const STUCK = ['liveness', 'bounded-response'];

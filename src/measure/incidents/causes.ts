import { type Micros, SECOND } from '../../core/time.ts';

/**
 * The closed list of causes of downtime. Where several hold at once the one that stands first here is charged: the
 * order is also the tie-break order.
 */
export const CAUSES = {
  'loss of quorum': "fewer than a majority of the service's voters were running and in contact, or just had been",
  'too few replicas':
    'the service needs no majority, but fewer of its replicas or servers were running and in contact than a write or a failover needs, or just had been',
  'disk full': 'a disk that the service writes to was full',
  'leader crash': 'the leader lost power or gave up, until another one worked',
  'leader pause': 'the leader stood still (garbage collection, a frozen machine), until it or another one worked',
  'leader isolated': 'the leader ran, but could not reach a majority or, where it needs none, any other replica',
  'split vote': 'voting had to be repeated, from the first round without a winner to the election',
  'leadership transfer': 'an orderly hand-over of leadership was under way',
  'orderly stop': 'the leader was shut down on purpose',
  'membership change': 'the set of voters was being changed',
  partition:
    'a leader worked, but the caller could not reach it, or it not all copies that it had to wait for; where nobody leads, some replicas were cut off',
  'replica down':
    'a replica or server did not run: callers had still to turn away from it, or writes that need every copy waited until it was left out',
  release: 'a bad version of a pool failed requests, or a release had taken its servers out of service',
  maintenance: 'planned maintenance had drained or switched off servers of a pool',
  dependency: 'a service outside the simulated system was down or returned errors',
  'configuration down':
    'the primary or the head of a chain could not renew its lease with the configuration store, and stopped serving',
  'disk stall': 'a disk was slow while a leader stood or elections went on',
  'network degradation': 'loss, delay or lack of bandwidth on the network',
  overload: 'CPUs were short of time or requests were refused',
  'all slots busy': 'every request slot of a server was taken (`concurrency`), while its CPU had time to spare',
  'queue full': 'a burst of requests overflowed the short queue of a server that was not saturated',
  'slow response': 'the service ran and was not saturated, but the request took longer than its caller waited',
  clock: 'a clock was wrong',
  election: 'leadership changed, or was being decided, with no fault near',
  unknown: 'none of the above was observed',
} as const;

export type Cause = keyof typeof CAUSES;

/** What a service gets over by itself, by choosing another leader or leaving somebody out: nobody waits for a repair then. */
export const OVERCOME: ReadonlySet<Cause> = new Set<Cause>([
  ...(['leader crash', 'leader pause', 'leader isolated', 'split vote', 'leadership transfer'] as const),
  ...(['orderly stop', 'membership change', 'replica down', 'election'] as const),
]);

/** A healthy store can miss a shorter timeout than this. If it misses a longer one for no known reason, the cause is `unknown`. */
export const SHORT_TIMEOUT: Micros = SECOND;

const order = Object.keys(CAUSES) as Cause[];

/** Sorts causes in tie-break order. */
export const compareCauses = (a: Cause, b: Cause): number => order.indexOf(a) - order.indexOf(b);

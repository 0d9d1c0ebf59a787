/**
 * How long a replica waits before it recovers an instance. The wait grows while recoveries come too early: if it stayed shorter than a
 * round trip, every command would be aborted and proposed again for ever.
 */
import type { Micros } from '../../../core/time.ts';
import type { InstanceValue } from '../instance-events.ts';
import type { Instance } from './instances.ts';
import type { EpaxosReplica } from './replica.ts';

/** The longest wait, in timeouts. */
export const BACKOFF_MAX = 4;
/** This many committed commands undo the backoff of one aborted command. */
const COMMITS_PER_ABORT = 16;

export function adjustBackoff(replica: EpaxosReplica, { command }: InstanceValue): void {
  const change = command === null ? 1 : -1 / COMMITS_PER_ABORT;
  replica.backoff = Math.max(1, Math.min(BACKOFF_MAX, replica.backoff + change));
}

/** Each failed ballot of the instance adds one timeout to the replica's backoff. */
export function drawRecoveryDelay({ environment, options, size, backoff }: EpaxosReplica, instance: Instance): Micros {
  const { min, max } = options.recoveryTimeout;
  const timeouts = Math.min(BACKOFF_MAX, backoff + Math.floor(instance.promised / size));
  return Math.floor(timeouts * (min + Math.floor(environment.random() * (max - min))));
}

/**
 * Chooses a replica for operations that any replica may serve, and keeps track of the replicas that are marked down.
 *
 * A replica is marked down when an attempt there is lost or refused, when its connection breaks, or when it announces a shutdown.
 * It then gets health checks instead of users' requests until it answers one. Checks go out with operations, so an idle client
 * sends none.
 */
import { type Micros, SECOND } from '../../core/time.ts';
import type { Environment, Message, ProcessId } from '../environment.ts';
import type { ClientPlan } from './client-library.ts';
import { HEALTH_CHECK, requestBytes } from './store-messages.ts';

/** The least time between two rounds of health checks. */
const CHECK_INTERVAL: Micros = SECOND;

export interface ReplicaChoice {
  /** A random replica that is up, in the client's zone if possible. If all are marked down, the marks are ignored. */
  any(): ProcessId;
  /** The next replica in the list that is up, or simply the next if no other is. */
  after(replica: ProcessId): ProcessId;
  markDown(replica: ProcessId): void;
  markUp(replica: ProcessId): void;
}

export function createReplicaChoice(
  environment: Environment<Message, unknown>,
  { replicas, near = [], standby = [], random }: ClientPlan,
): ReplicaChoice {
  const down = new Set(standby);
  const isUp = (replica: ProcessId): boolean => !down.has(replica);
  const best = (): readonly ProcessId[] =>
    [near.filter(isUp), replicas.filter(isUp), near].find(({ length }) => length > 0) ?? replicas;
  let choices = best();
  let nextCheckAt = Number.NEGATIVE_INFINITY;

  function checkHealth(): void {
    if (environment.now() < nextCheckAt) return;
    nextCheckAt = environment.now() + CHECK_INTERVAL;
    for (const replica of down) environment.send(replica, HEALTH_CHECK, requestBytes(HEALTH_CHECK.command));
  }

  return {
    any() {
      if (down.size > 0) checkHealth();
      return choices[Math.floor(random() * choices.length)];
    },
    after(replica) {
      const next = replicas.indexOf(replica) + 1;
      const inTurn = [...replicas.slice(next), ...replicas.slice(0, next)];
      return inTurn.find((other) => other !== replica && isUp(other)) ?? inTurn[0];
    },
    markDown(replica) {
      if (down.has(replica) || !replicas.includes(replica)) return;
      down.add(replica);
      choices = best();
    },
    markUp(replica) {
      if (down.delete(replica)) choices = best();
    },
  };
}

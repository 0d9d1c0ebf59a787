/**
 * Chooses a replica for operations that any replica may serve, and keeps track of the replicas that are marked down.
 *
 * A replica is marked down when an attempt there is lost or refused, when its connection breaks, or when it announces a shutdown.
 * It then gets health checks instead of users' requests until it answers one. Checks go out with operations, so an idle client
 * sends none.
 *
 * Requests for a key whose copies are down time out at every replica, so all can be marked down. The client then chooses among those
 * that have missed the fewest checks.
 */
import { type Micros, SECOND } from '../../core/time.ts';
import type { Environment, Message, ProcessId } from '../environment.ts';
import type { ClientPlan } from './client-library.ts';
import { HEALTH_CHECK, requestBytes, type StoreRequest } from './store-messages.ts';

/** The least time between two rounds of health checks. */
const CHECK_INTERVAL: Micros = SECOND;

export interface ReplicaChoice {
  /** A random one of the healthiest replicas, in the client's zone if possible. */
  any(): ProcessId;
  /** Those among which `any` chooses. */
  preferred(): readonly ProcessId[];
  /** The next of the healthiest replicas in the list. That is `replica` itself only if all others have missed more checks. */
  after(replica: ProcessId): ProcessId;
  markDown(replica: ProcessId): void;
  markUp(replica: ProcessId): void;
}

export function createReplicaChoice(
  environment: Environment<Message, unknown>,
  { replicas, near = [], standby = [], random }: ClientPlan,
): ReplicaChoice {
  /** The replicas that are marked down, with the number of checks that each has been sent since. */
  const down = new Map(standby.map((replica) => [replica, 0]));
  /** Below 0 for a replica that is up. The answer to the latest check may still be on its way. */
  const missedChecks = (replica: ProcessId): number => (down.has(replica) ? Math.max(0, down.get(replica)! - 1) : -1);
  const healthiest = (among: readonly ProcessId[]): readonly ProcessId[] => {
    const fewest = Math.min(...among.map(missedChecks));
    return among.filter((replica) => missedChecks(replica) === fewest);
  };
  const best = (): readonly ProcessId[] => {
    const anywhere = healthiest(replicas);
    const nearby = near.filter((replica) => anywhere.includes(replica));
    return nearby.length > 0 ? nearby : anywhere;
  };
  let choices = best();
  let nextCheckAt = Number.NEGATIVE_INFINITY;

  function checkHealth(): void {
    if (environment.now() < nextCheckAt) return;
    nextCheckAt = environment.now() + CHECK_INTERVAL;
    for (const [replica, checks] of down) {
      down.set(replica, checks + 1);
      // A check fails at a healthy replica too if the copies of its key are down, so a repeated check reads another key.
      const command = { ...HEALTH_CHECK.command, key: `${HEALTH_CHECK.command.key}${checks || ''}` };
      const check: StoreRequest = { ...HEALTH_CHECK, command };
      environment.send(replica, check, requestBytes(HEALTH_CHECK.command));
    }
    choices = best();
  }

  return {
    any() {
      if (down.size > 0) checkHealth();
      return choices[Math.floor(random() * choices.length)];
    },
    preferred: () => choices,
    after(replica) {
      const next = replicas.indexOf(replica) + 1;
      const inTurn = [...replicas.slice(next), ...replicas.slice(0, next)];
      return healthiest(inTurn)[0];
    },
    markDown(replica) {
      if (down.has(replica) || !replicas.includes(replica)) return;
      down.set(replica, 0);
      choices = best();
    },
    markUp(replica) {
      if (down.delete(replica)) choices = best();
    },
  };
}

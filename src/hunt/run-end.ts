/** Decides when a hunted run can end before its planned duration, because nothing new can happen in it. */

import { type Micros, SECOND } from '../core/time.ts';
import { isAnsweredOutcome } from '../kernel/is-answered.ts';
import { isCacheHunt } from '../kinds/cache/hunt/cache-protocol.ts';
import { membershipLivenessProblems } from '../kinds/membership/verify/membership-liveness.ts';
import { storesOf } from '../kinds/replicated-store/kind.ts';
import type { ReplicatedStore } from '../kinds/replicated-store/replicated-store.ts';
import { shardedStoresOf } from '../kinds/sharded-store/verify/range-liveness.ts';
import { leaseTerms } from '../kinds/worker-group/hunt/lease-terms.ts';
import { electionLivenessProblems } from '../kinds/worker-group/verify/election-liveness.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Simulation } from '../simulation/build-simulation.ts';
import { isUndisturbed } from '../simulation/skipping/idle-check.ts';
import type { RunCheck } from '../verify/check-run.ts';
import { endOfFaults } from './enforce-fault-model.ts';
import { isDetector, isElection } from './hunted-algorithm.ts';
import { KEEPER, type Plan } from './plan.ts';
import { HEALED_CLIENT } from './plan-to-scenario.ts';

/** Time for in-flight calls to be answered once calls get through again, unless the cluster is idle sooner. */
const SETTLING = SECOND / 2;
const NOT_YET = Number.POSITIVE_INFINITY;

/** Returns the time at which the run can end, as far as the present state tells; infinity if there is none yet. */
export type RunEnd = () => Micros;

/** Call before the cluster boots. */
export function watchRunEnd(plan: Plan, simulation: Simulation, check: RunCheck): RunEnd {
  const settled = watchSettling(plan, simulation);
  return () => {
    const time = settled();
    return time === NOT_YET || check.isPending() ? NOT_YET : time;
  };
}

function watchSettling(plan: Plan, simulation: Simulation): RunEnd {
  const { kernel } = simulation;
  const end = Math.max(1, endOfFaults(plan));
  const nowIf = (isOver: boolean): Micros => (isOver ? kernel.now : NOT_YET);
  if (isCacheHunt(plan.protocol)) return () => NOT_YET;
  if (isElection(plan.protocol)) {
    // A worker that leads right after the healing may do so by a lease that it has lost.
    const earliest = end + 2 * leaseTerms(plan).takeover;
    return () => nowIf(kernel.now > earliest && electionLivenessProblems(simulation).length === 0);
  }
  if (isDetector(plan.protocol)) return () => nowIf(kernel.now > end && doMembersAgree(plan, simulation));

  const recovery = watchRecovery(simulation);
  const stores = storesOf(simulation.services).filter(({ name }) => name !== KEEPER);
  const quiet = (plan.healing?.within ?? 0) / 2;
  const hasCaughtUp = (store: ReplicatedStore, index: number): boolean =>
    store.behind(index).length === 0 &&
    store.disputed(quiet) === undefined &&
    store.unanswered().length === 0 &&
    store.outstanding(end) === undefined;
  const lastDecision = lastDecisionOf(plan);
  const isIdle = (): boolean =>
    kernel.now > lastDecision &&
    isUndisturbed(simulation) &&
    stores.every((store) => isQuiescent(store, plan.healing?.without ?? []));
  return () => {
    if (plan.healing === undefined) {
      if (plan.ranges !== undefined || kernel.now <= end) return NOT_YET;
      return nowIf(isIdle() && stores.every((store) => hasCaughtUp(store, furthestCommitOf(store))));
    }
    const recovered = recovery();
    if (recovered === undefined) return NOT_YET;
    if (plan.ranges !== undefined) return areRangesSettled(simulation) ? recovered.time + SETTLING : NOT_YET;
    if (!stores.every((store) => hasCaughtUp(store, recovered.index))) return NOT_YET;
    return isIdle() ? kernel.now : recovered.time + SETTLING;
  };
}

/** Plans that were shrunk or written by hand may have decisions after the end of the faults. */
const lastDecisionOf = ({ faults, orders, operations }: Plan): Micros =>
  Math.max(faults.at(-1)?.at ?? 0, orders.at(-1)?.at ?? 0, operations.at(-1)?.at ?? 0);

interface Recovery {
  /** When each kind of call had been answered after the healing. */
  readonly time: Micros;
  /** The log index of the first such write. */
  readonly index: number;
}

function watchRecovery({ scenario, trace }: Simulation): () => Recovery | undefined {
  const awaited = kindsOfHealedCalls(scenario);
  let written: number | undefined;
  let recovery: Recovery | undefined;
  trace.subscribe('operation', (operation) => {
    const { time, type, client, f, position } = operation;
    if (client !== HEALED_CLIENT || type === 'invoke' || !isAnsweredOutcome(operation)) return;
    written ??= position?.index;
    if (awaited.delete(f) && awaited.size === 0) recovery = { time, index: written ?? 0 };
  });
  return () => recovery;
}

function kindsOfHealedCalls({ clients }: Scenario): Set<string> {
  const script = clients.find(({ name }) => name === HEALED_CLIENT);
  return new Set(script?.kind === 'scripted' ? script.operations.map(({ f }) => f) : []);
}

/** Replicas that stay cut off never become quiescent, and do not count. */
const isQuiescent = (store: ReplicatedStore, cutOff: readonly number[]): boolean =>
  store.pending() === 0 &&
  store
    .replicas()
    .every((node) => cutOff.includes(node) || !store.isStarted(node) || store.quiescence(node) !== undefined);

const furthestCommitOf = (store: ReplicatedStore): number =>
  Math.max(0, ...store.replicas().map((node) => store.status(node)?.commitIndex ?? 0));

/** Each member is right about all others and has nothing to tell. */
const doMembersAgree = (plan: Plan, simulation: Simulation): boolean =>
  simulation.memberships.every((group) =>
    group.replicas().every((node) => plan.healing?.without.includes(node) || group.quiescence(node) !== undefined),
  ) && membershipLivenessProblems(simulation).length === 0;

const areRangesSettled = (simulation: Simulation): boolean =>
  simulation.clients.every((client) => client.pending() === 0) &&
  shardedStoresOf(simulation).every(
    ({ catalog, adminDue }) =>
      catalog.operations.size === 0 && (catalog.taken.size === adminDue || catalog.nodes.includes('draining')),
  );

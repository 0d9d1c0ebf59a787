/** Notices when much calendar is simulated second by second, for people who wait for it. */

import { HOUR, type Micros } from '../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { whyNeverAtRest } from '../../scenario/scenario.ts';
import type { Simulation } from '../build-simulation.ts';
import { membershipsOf, storesOf } from '../groups.ts';
import { atRest } from './idle-check.ts';

export interface UnskippedTime {
  /** Why nothing can be skipped, as the end of a sentence. */
  readonly reason: string;
  /** Calendar times: since when nothing was, the present, and when the next fault ends or the run does. */
  readonly since: Micros;
  readonly now: Micros;
  readonly until: Micros;
}

/** Calls `tell` after every hour of it. What is returned is to be told at each look whether anything was skipped, and which alert
 * prevents leaps, if any. */
export function watchUnskippedTime(
  simulation: Simulation,
  tell: (standstill: UnskippedTime) => void,
): (skipped: boolean, undecidedAlert?: string) => void {
  const { kernel, faults, end } = simulation;
  // Of such a scenario people were told before it began.
  if (whyNeverAtRest(simulation.scenario) !== undefined) return () => {};
  let since = kernel.now;
  let told = since;
  return (skipped, undecidedAlert) => {
    const { now } = kernel;
    if (skipped && undecidedAlert === undefined) since = told = now;
    if (now - told < HOUR) return;
    told = now;
    const until = Math.min(end, ...faults.active().map((fault) => fault.until ?? end));
    const reason =
      undecidedAlert === undefined
        ? whyNotAtRest(simulation)
        : `the alert ${undecidedAlert} is so close to its threshold that it can fire by chance`;
    tell({ reason, since, now, until });
  };
}

/** What keeps calendar from being skipped at this moment, as the end of a sentence. For people: it looks at everything. */
function whyNotAtRest(simulation: Simulation): string {
  const { scenario, cluster, faults, clients, services, controlPlane } = simulation;
  const stores = storesOf(services);
  const memberships = membershipsOf(services, controlPlane);
  const nameOf = (node: NodeId): string => scenario.topology.nodes[node].name;
  const restless = faults.active().find(({ inert }) => !inert);
  if (restless !== undefined) return `a fault is in force (${restless.description})`;
  for (const store of stores) {
    const running = store.replicas().filter((node) => cluster.isRunning(node));
    if (store.leader() === undefined) return `${store.name} has no leader, while ${whoRuns(running.map(nameOf))}`;
    const busy = running.find((node) => store.quiescence(node) === undefined);
    if (busy !== undefined) return `${store.name} always has work on ${nameOf(busy)}`;
  }
  for (const group of memberships) {
    const busy = group.replicas().find((node) => cluster.isRunning(node) && group.quiescence(node) === undefined);
    if (busy !== undefined) return `${group.name} suspects somebody on ${nameOf(busy)}, or never rests`;
  }
  if (atRest(simulation) !== undefined) return 'a message or a disk would be too late too often';
  const caller = clients.find((client) => client.pending() > 0);
  return caller === undefined ? 'messages are under way' : `${caller.name} always has requests under way`;
}

function whoRuns(nodes: readonly string[]): string {
  if (nodes.length === 0) return 'no replica runs';
  return `only ${nodes.join(' and ')} ${nodes.length === 1 ? 'runs' : 'run'}`;
}

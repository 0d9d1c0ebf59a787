/** Which scenarios get the statistical fast-forward (`simulation/fast-forward/`). */

import type { NodeId } from '../kernel/observation.ts';
import { whyLimited } from '../services/calls/service-limits.ts';
import { kindOf, nodesOf } from '../services/registry.ts';
import type { ClientSpec } from '../workload/client.ts';
import { rateCurveOf } from '../workload/rate-curve.ts';
import { estimateCost } from './cost-estimate.ts';
import type { Scenario } from './scenario.ts';
import { whyNoIdleSkips } from './simulated-seconds.ts';

/** A run with fewer estimated events is cheap enough to be exact. */
export const EXACT_EVENTS_MAX = 1e8;

/** Each is a clause that follows "because". */
const obstacles = {
  switchedOff: 'the scenario sets fastForward: never',
  kind: (service: string, kind: string) => `${service} is a ${kind}, and that kind has no fast-forward`,
  scripted: (client: string) => `${client} follows a script`,
  closedLoop: (client: string) => `${client} is a closed loop that calls a store directly`,
  arrivals: (client: string, kind: string) => `${client} has ${kind} arrivals, which have no steady rate`,
  diskCapacity: (service: string) => `the disks of ${service} have a limited capacity, which every write uses up`,
  noClients: 'the scenario has no clients',
  history: 'the linearizability check needs every operation',
} as const;

/** Why the scenario cannot be fast-forwarded, as a clause; undefined if it can. */
export function whyNoFastForward(scenario: Scenario): string | undefined {
  const { services, clients, verify, jobs = [] } = scenario;
  if (scenario.fastForward === 'never') return obstacles.switchedOff;
  for (const spec of services) {
    const { fastForward, holdsData } = kindOf(spec);
    const obstacle =
      fastForward === undefined ? obstacles.kind(spec.name, spec.kind) : fastForward.obstacle?.(spec, scenario);
    if (obstacle !== undefined) return obstacle;
    const fillsUp = (node: NodeId): boolean => Number.isFinite(scenario.topology.nodes[node].machine.disk.capacity);
    if (holdsData === true && nodesOf(spec).some(fillsUp)) return obstacles.diskCapacity(spec.name);
  }
  const limited = whyLimited(scenario);
  if (limited !== undefined) return limited;
  if (clients.length + jobs.length === 0) return obstacles.noClients;
  if (verify.linearizability) return obstacles.history;
  return clients.map((client) => obstacleOf(client, scenario)).find((obstacle) => obstacle !== undefined);
}

function obstacleOf(client: ClientSpec, { services }: Scenario): string | undefined {
  if (client.kind === 'scripted') return obstacles.scripted(client.name);
  if (client.kind === 'open' && rateCurveOf(client.arrivals) === undefined) {
    return obstacles.arrivals(client.name, client.arrivals.kind);
  }
  const target = services.find(({ name }) => name === client.target);
  const isKeyed = target !== undefined && kindOf(target).callable?.keyed === true;
  return client.kind === 'closed' && isKeyed ? obstacles.closedLoop(client.name) : undefined;
}

/** Unless it is forced, the fast-forward is left to long runs for which idle skipping, which is exact, does not apply. */
export function usesFastForward(scenario: Scenario): boolean {
  if (whyNoFastForward(scenario) !== undefined) return false;
  if (scenario.fastForward === 'always') return true;
  return whyNoIdleSkips(scenario) !== undefined && estimateCost({ ...scenario, runs: 1 }).events >= EXACT_EVENTS_MAX;
}

/** Why every second of the scenario is simulated, as a clause; undefined if time is skipped or extrapolated. */
export function whyAllIsSimulated(scenario: Scenario): string | undefined {
  if (usesFastForward(scenario) || whyNoIdleSkips(scenario) === undefined) return undefined;
  const obstacle = whyNoFastForward(scenario);
  return obstacle === undefined
    ? 'runs of this length are simulated in full'
    : `no time can be skipped or extrapolated: ${obstacle}`;
}

/** Which scenarios are fast-forwarded. */
import { estimateCost } from '../../scenario/cost-estimate.ts';
import { type Scenario, whyNeverAtRest } from '../../scenario/scenario.ts';
import { kindOf } from '../../services/registry.ts';
import type { ClientSpec } from '../../workload/client.ts';
import { rateCurveOf } from '../../workload/rate-curve.ts';
import { obstacles } from './messages.ts';

/** A run with fewer estimated events is cheap enough to be exact. */
export const EXACT_EVENTS_MAX = 1e8;

/** Why the scenario cannot be fast-forwarded, as a clause; undefined if it can. */
export function whyNoFastForward(scenario: Scenario): string | undefined {
  const { services, clients, verify, jobs = [] } = scenario;
  if (scenario.fastForward === 'never') return obstacles.switchedOff;
  for (const spec of services) {
    const { fastForward } = kindOf(spec);
    const obstacle = fastForward === undefined ? obstacles.kind(spec.name, spec.kind) : fastForward.obstacle?.(spec);
    if (obstacle !== undefined) return obstacle;
  }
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
  return whyNeverAtRest(scenario) !== undefined && estimateCost({ ...scenario, runs: 1 }).events >= EXACT_EVENTS_MAX;
}

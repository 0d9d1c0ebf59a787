/**
 * A pool whose health checks make calls, in the fast-forward. A sample of requests lasts seconds and contains few checks, so it cannot show
 * whether they fail. The checks therefore go on for a *trial period* after every sample and disturbance, and each change of a server's
 * health is a disturbance.
 */

import { SECOND } from '../../../core/time.ts';
import { neededForReadiness } from '../../../engine/service-runtime/calls/readiness-calls.ts';
import type { Extrapolator, ExtrapolatorContext } from '../../../engine/service-runtime/extrapolation/extrapolator.ts';
import { fastForwardMessages } from '../../../engine/service-runtime/extrapolation/messages.ts';
import { longestReaction } from '../../../engine/service-runtime/health-checks/health-checks.ts';
import { nodesOf, readinessCallsOf } from '../../../engine/service-runtime/registry.ts';
import type { SystemSpec } from '../../../engine/service-runtime/service-kind.ts';
import { offered } from '../../../scenario/offered-load.ts';
import { checksPerSecond } from '../balanced-calls.ts';
import type { PoolContext } from '../server-lifecycle.ts';

/** If one check in a hundred takes a server out, this many show it with a chance of 95 %. */
const TRIAL_CHECKS = 300;

export function withCheckCalls(
  inner: Extrapolator,
  { spec, table, kernel, trace }: PoolContext,
  system: SystemSpec,
  options: ExtrapolatorContext,
): Extrapolator {
  const { services, clients } = system;
  const checks = spec.routing.healthChecks;
  const needed = neededForReadiness(spec, services, 'healthChecks');
  if (checks === undefined || needed.size === 0 || checksPerSecond(spec, system) === 0) return inner;
  const trial = longestReaction(checks) + (TRIAL_CHECKS * SECOND) / checksPerSecond(spec, system);
  // In extrapolated time no request delays a check at such a service, so a check that is nearly late would always pass.
  const requested = offered(services, clients, () => 1);
  const sharesQueues =
    readinessCallsOf(spec, 'healthChecks').some(({ connections }) => connections) ||
    services.some((each) => needed.has(each.name) && requested.has(each.name) && nodesOf(each).length > 0);
  const isNearlyLate = (): boolean =>
    table.slots.some(({ living }) => kernel.now < (living?.readinessCalls?.nearlyLateAt ?? -Infinity) + trial);

  let sampledAt = kernel.now;
  let unhealthy = 0;
  let changes = 0;
  trace.subscribe('routing', ({ service, event }) => {
    if (service !== spec.name || (event !== 'healthy' && event !== 'unhealthy')) return;
    unhealthy += event === 'unhealthy' ? 1 : -1;
    changes++;
    options.disturb();
  });
  const mayStop = (since: number): boolean =>
    kernel.now >= since + trial && table.slots.every(({ living }) => !living?.readinessCalls?.checksInFlight);
  return {
    ...inner,
    regime: (exact) => `${inner.regime(exact)} ${unhealthy === 0 ? '' : changes}`,
    needsRequests: () =>
      inner.needsRequests() ?? (sharesQueues && isNearlyLate() ? fastForwardMessages.slowChecks(spec.name) : undefined),
    beginWindow() {
      sampledAt = kernel.now;
      inner.beginWindow();
    },
    isSettled: () => mayStop(options.disturbedAt()) && inner.isSettled?.() === true,
    isIdle: () => mayStop(Math.max(sampledAt, options.disturbedAt())) && inner.isIdle(),
  };
}

/**
 * The time that a change of leader takes. The configuration changes at once, and the two replicas whose role changes adopt it later:
 * the new leader after its promotion, and a deposed leader after its demotion. To the protocol that is only a late message.
 */
import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../../core/distributions/distribution.ts';
import type { Micros } from '../../../core/time.ts';
import type { ProcessId } from '../../environment.ts';
import type { StoreConfiguration } from './configuration.ts';
import type { RoleChangeDelays } from './group-contract.ts';
import type { GroupView } from './group-view.ts';

/** Whether the replica must not adopt this newer configuration yet. It is then in `state.deferred`, unless it is ignored. */
export function defers(group: GroupView, configuration: StoreConfiguration, from: ProcessId): boolean {
  const { state, self, environment } = group;
  if (configuration.epoch < (state.deferred?.configuration.epoch ?? 0)) return true;
  const willLead = configuration.members[0] === self;
  const isPromoted = willLead && !group.isFirst() && group.epoch() > 0;
  const isDeposed = !willLead && group.leads() && configuration.by !== self;
  if (isDeposed && group.needsNoLease() && from === group.addresses.configurationService) {
    // It steps down once it reaches a replica that knows better. Its beacons may not go to its successor.
    const [successor] = configuration.members;
    if (!group.others().includes(successor)) group.send(successor, { kind: 'group/ping' });
    return true;
  }
  const until = state.deferred?.until ?? environment.now() + delayOf(group, configuration, isPromoted, isDeposed);
  state.deferred = (isPromoted || isDeposed) && environment.now() < until ? { configuration, until } : undefined;
  return state.deferred !== undefined;
}

function delayOf(group: GroupView, { by }: StoreConfiguration, isPromoted: boolean, isDeposed: boolean): Micros {
  const { agreementDelay, shutdownDelay, promotionDelay, demotionDelay } = group.options.delays;
  const draw = (delay: DistributionSpec): Micros => quantileOf(delay, () => group.environment.random());
  if (!isPromoted) return isDeposed ? draw(demotionDelay) : 0;
  const isOrderly = by === group.first() || group.state.resignedTerm === group.term();
  // An operator's choice of leader needs no agreement.
  const before = isOrderly ? draw(shutdownDelay) : group.state.wantsToLead ? 0 : draw(agreementDelay);
  return before + draw(promotionDelay);
}

/** A leader that stops without a handover still answers heartbeats while it shuts down, so the failover begins that much later. */
export function announceShutdown(group: GroupView): void {
  if (!group.leads()) return;
  const takes = quantileOf(group.options.delays.shutdownDelay, () => group.environment.random());
  if (takes === 0) return;
  for (const peer of [...group.others(), ...group.sentinels()])
    group.send(peer, { kind: 'group/shutdown', term: group.term(), takes });
}

/** How much longer than usual the followers wait for the first beacon of a new leader. */
export const longestPromotion = ({ agreementDelay, shutdownDelay, promotionDelay }: RoleChangeDelays): Micros =>
  Math.max(longest(agreementDelay), longest(shutdownDelay)) + longest(promotionDelay);

/** A distribution may have no maximum. The followers give up on one promotion in a million. */
const longest = (delay: DistributionSpec): Micros => quantileOf(delay, () => 1 - 1e-6);

/** A constant takes nothing from the random stream. */
const quantileOf = (delay: DistributionSpec, share: () => number): Micros =>
  Math.max(0, Math.round(delay.kind === 'constant' ? delay.value : createDistribution(delay).quantile(share())));

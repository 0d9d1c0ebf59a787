/** A member's lease from the configuration service. No configuration without the member takes effect while it lasts. */
import type { Micros } from '../../../core/time.ts';
import type { Quiescence } from '../../consensus/consensus.ts';
import { EVICTION_SHARE, type GroupView, LEASE_SHARE } from './group-view.ts';

const RENEWAL_SHARE = 0.25;

const shareOf = (share: number, duration: Micros): Micros => Math.floor(share * duration);

/** The part of a lease that its holder uses. */
const usedTime = ({ demoteAfter, failureTimeout }: GroupView['options']): Micros =>
  demoteAfter || shareOf(LEASE_SHARE * EVICTION_SHARE, failureTimeout);

/** Asks the configuration service for the current configuration and, if the scheme needs one, for a lease. */
export function fetchConfiguration(group: GroupView): void {
  const { memberLeases, failureTimeout, demoteAfter } = group.options;
  const lasts = Math.ceil(demoteAfter / LEASE_SHARE) || shareOf(EVICTION_SHARE, failureTimeout);
  const lease = memberLeases ? { from: group.environment.now(), lasts } : undefined;
  const { incarnation } = group.environment;
  group.send(group.addresses.configurationService, { kind: 'configuration/get', lease, incarnation });
}

/** The lease counts from the time of the request, because the member does not know when the service granted it. */
export function extendMemberLease({ state }: GroupView, requestedAt: Micros, duration: Micros): void {
  state.memberLeaseUntil = Math.max(state.memberLeaseUntil, requestedAt + shareOf(LEASE_SHARE, duration));
}

/** Renewal begins when a quarter of the lease has passed, which leaves time for two more attempts. */
export function isRenewalDue({ state, options, environment }: GroupView): boolean {
  const duration = usedTime(options);
  return options.memberLeases && state.memberLeaseUntil - environment.now() < (1 - RENEWAL_SHARE) * duration;
}

/** A lease is renewed at the first heartbeat at which that is due. */
export function renewalsOf({ options }: GroupView): NonNullable<Quiescence['lease']> {
  const { heartbeatInterval } = options;
  const lasts = usedTime(options);
  return { interval: (1 + Math.floor((RENEWAL_SHARE * lasts) / heartbeatInterval)) * heartbeatInterval, lasts };
}

/**
 * The backups that are members only because of the option `keepSilentFor`. They can be promoted, but they are no up-to-date copies, so
 * observers learn when one falls behind and when it has caught up.
 */
import type { ProcessId } from '../../environment.ts';
import { type GroupView, PATIENT_TIMEOUTS } from '../configuration/group-view.ts';
import { keepsUp, type Shipping } from '../ship-log.ts';
import type { Shipment } from '../shipment.ts';

/** Returns whether the peer is such a backup now. The primary then does not send it its growing backlog at every heartbeat. */
export function noteSilence(group: GroupView, peer: ProcessId, shipment: Shipment): boolean {
  const { environment, options, state } = group;
  if (options.keepSilentFor === 0 || !group.members().includes(peer)) return false;
  const now = environment.now();
  if (Math.min(group.silence(peer), now - state.firstSince) <= PATIENT_TIMEOUTS * options.failureTimeout) return false;
  if (!shipment.isBehind) environment.observe({ type: 'catch-up', peer, phase: 'needed' });
  shipment.isBehind = true;
  shipment.known = false;
  shipment.round = undefined;
  shipment.bytes = 0;
  return true;
}

/** To be called after each reply of a member that is behind. */
export function noteProgress(group: GroupView, shipping: Shipping, peer: ProcessId, shipment: Shipment): void {
  if (shipment.copy !== undefined || !keepsUp(shipping, shipment, group.options.failureTimeout / 2)) return;
  const { bytes, begunAt } = shipment;
  shipment.isBehind = false;
  if (bytes === 0) group.environment.observe({ type: 'catch-up', peer, phase: 'cancelled' });
  else group.environment.observe({ type: 'caught-up', peer, bytes, took: shipping.now() - begunAt });
}

/**
 * The sending side of a chain replica. It ships the log to its successor. The tail has none, and ships to the replicas that want to
 * join instead: it extends the chain as in §3.3 of the paper (see `chain-replica.ts`).
 */
import type { Micros } from '../../../core/time.ts';
import type { LogPosition } from '../../consensus/consensus.ts';
import type { Message, ProcessId } from '../../environment.ts';
import type { CommonOptions } from '../common-options.ts';
import type { StoreConfiguration } from '../configuration/configuration.ts';
import type { ReplicaGroup } from '../configuration/group.ts';
import type { LocalStore } from '../local-store.ts';
import type { LogMessage } from '../log-messages.ts';
import { handleAppended, handleCopied, keepsUp, resend, type Shipping, sendPadding, ship } from '../ship-log.ts';
import { newShipment, type Shipment, tellCaughtUp } from '../shipment.ts';
import { isTail, successorOf } from './chain-order.ts';

/** Every message between chain replicas carries the epoch of its configuration in `stamp`. */
export interface Stamped extends Message {
  readonly stamp: number;
  /** The incarnation of a joining receiver. A message for an earlier incarnation would truncate its log too far. */
  readonly life?: number;
}

export type LogReply = Extract<LogMessage, { kind: 'log/appended' | 'log/copied' }>;

export class Downstream {
  readonly state = {
    /** On the tail: the replica that is about to become its successor. The tail commits nothing that the newcomer lacks. */
    newcomer: undefined as { readonly process: ProcessId; readonly since: Micros } | undefined,
    /** The tail has proposed a successor, or may have done so before a restart. The successor may be the tail already. */
    resigned: false,
  };
  readonly shipments = new Map<ProcessId, Shipment>();
  /** The incarnation of each joining replica: see `Stamped.life`. */
  readonly incarnations = new Map<ProcessId, number>();
  private readonly group: ReplicaGroup;
  private readonly store: LocalStore;
  private readonly options: CommonOptions;
  private readonly shipping: Shipping;

  constructor(group: ReplicaGroup, store: LocalStore, options: CommonOptions) {
    const { environment } = group;
    const { log } = store;
    const { incarnations } = this;
    this.group = group;
    this.store = store;
    this.options = options;
    this.shipping = {
      log,
      options,
      stamp: () => group.epoch(),
      ready: () => log.state.durable,
      committed: () => store.committed(),
      now: () => environment.now(),
      send(to, message, bytes) {
        const stamped: Stamped = incarnations.has(to)
          ? Object.assign({}, message, { life: incarnations.get(to) })
          : message;
        environment.send(to, stamped, bytes);
      },
      paddingFor: (index) => store.paddingFor(index),
      copying(peer, { position }) {
        environment.observe({ type: 'snapshot', action: 'sent', index: position.index, term: position.term, peer });
      },
    };
  }

  shipAll(): void {
    for (const [peer, shipment] of this.shipments) ship(this.shipping, peer, shipment);
  }

  resendAll(): void {
    for (const [peer, shipment] of this.shipments)
      resend(this.shipping, peer, shipment, this.options.heartbeatInterval);
  }

  /** Records an acknowledgement. Returns the sender's progress, or undefined if this replica does not ship to it. */
  acknowledged(from: ProcessId, message: LogReply): Shipment | undefined {
    const shipment = this.shipments.get(from);
    if (shipment === undefined) return undefined;
    if (message.kind === 'log/appended') handleAppended(this.shipping, from, shipment, message);
    else handleCopied(this.shipping, from, shipment, message);
    return shipment;
  }

  /** Abandons an extension of the chain, and starts shipping to the successor in the new configuration. */
  reconfigured(before: StoreConfiguration, replicas: number): void {
    const { group, state, shipments } = this;
    tellCaughtUp(group.environment, shipments, before.members, group.members());
    state.newcomer = undefined;
    const restarted = before.epoch === 0 && group.epoch() <= group.state.passiveUpTo;
    state.resigned = restarted && isTail(group) && group.members().length < replicas;
    if (state.resigned) group.renew();
    shipments.clear();
    this.incarnations.clear();
    const next = successorOf(group);
    if (next !== undefined) shipments.set(next, newShipment(this.store.log.state.durable + 1, group.environment.now()));
  }

  // Extending the chain (§3.3)

  /** The tail brings a joining replica up to date, and keeps serving meanwhile. */
  beginCatchUp(process: ProcessId, position: LogPosition, incarnation: number): void {
    if (!isTail(this.group)) return;
    const { log } = this.store;
    this.incarnations.set(process, incarnation);
    const matches = log.termAt(position.index) === position.term && position.index <= log.state.durable;
    const next = (matches ? position.index : log.state.durable) + 1;
    const begun = this.shipments.get(process);
    const shipment = begun ?? newShipment(next, this.group.environment.now());
    this.shipments.set(process, shipment);
    if (begun === undefined) sendPadding(this.shipping, process, shipment, position.index);
    ship(this.shipping, process, shipment, true);
  }

  /** The last index that the tail may commit: it is on the tail's disk, and on the newcomer's if there is one. */
  committable(): number {
    const { durable } = this.store.log.state;
    const { newcomer } = this.state;
    return newcomer === undefined ? durable : Math.min(durable, this.shipments.get(newcomer.process)?.durable ?? 0);
  }

  /**
   * Once a joining replica has nearly caught up, commits wait for it. Once it has every committed update, the tail proposes it and
   * resigns.
   */
  admitIfCaughtUp(process: ProcessId, shipment: Shipment): void {
    const { group, state } = this;
    // After the first proposal, `retryAdmission` repeats it once per heartbeat rather than for each acknowledgement.
    if (!isTail(group) || shipment.copy !== undefined || state.resigned) return;
    if (state.newcomer === undefined && keepsUp(this.shipping, shipment, this.options.failureTimeout / 2)) {
      state.newcomer = { process, since: group.environment.now() };
    }
    if (state.newcomer?.process !== process || shipment.durable < this.store.committed()) return;
    if (group.isFirst() && !group.leads()) return;
    ship(this.shipping, process, shipment, true);
    state.resigned = true;
    group.invite(process);
    group.admit(process);
  }

  /** A resigned tail repeats its proposal, which may have been lost. */
  retryAdmission(): void {
    const { newcomer, resigned } = this.state;
    if (!resigned) return;
    if (newcomer === undefined) this.group.renew();
    else this.group.admit(newcomer.process);
  }

  /** Stops waiting for a newcomer that has not caught up in time. Returns whether it did so. */
  dropSlowNewcomer(): boolean {
    const { newcomer, resigned } = this.state;
    if (resigned || newcomer === undefined) return false;
    if (this.group.environment.now() - newcomer.since <= this.options.failureTimeout / 2) return false;
    this.state.newcomer = undefined;
    return true;
  }
}

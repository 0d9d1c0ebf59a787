/**
 * The ordered members of a replicated store, as a configuration service stores them. The first member is the primary,
 * or the head of a chain; the last is a chain's tail.
 *
 * Source: Lin, Yang, Zhang and Zhou, "PacificA: Replication in Log-Based Distributed Storage Systems" (2008), §2.3. A
 * proposer must know the current configuration, so only one of two concurrent proposals succeeds.
 */
import type { Micros } from '../../../core/time.ts';
import type { Environment, Process, ProcessId } from '../../environment.ts';

export interface StoreConfiguration {
  /** Grows by one with every configuration. 0: the store has no members yet. */
  readonly epoch: number;
  /** The epoch in which the first member became first, or last restarted. Its updates carry this term. */
  readonly term: number;
  readonly members: readonly ProcessId[];
  /** The proposer. If that was the previous configuration's first member, it has already stopped acting. */
  readonly by: ProcessId;
}

/** While it lasts, no configuration that other replicas propose without the holder takes effect. */
export interface MemberLease {
  /** When it was asked for, on the holder's clock. */
  readonly from: Micros;
  readonly lasts: Micros;
}

export type ConfigurationMessage =
  /** `lease`: the sender wants one. `incarnation` is the sender's. */
  | { readonly kind: 'configuration/get'; readonly lease?: MemberLease; readonly incarnation?: number }
  /** A member is stopping in order during that term, and gives its lease up. */
  | { readonly kind: 'configuration/release'; readonly term: number }
  /** Takes effect if its epoch is the next one, once the leases of the members that it removes have expired. */
  | { readonly kind: 'configuration/propose'; readonly configuration: StoreConfiguration }
  /**
   * The one in force: an answer, or news for every replica. `lease`: granted. `incarnation` is that of the receiver's last
   * request. An agent on the receiver's machine leaves it out, because its messages do not outlive a restart.
   */
  | {
      readonly kind: 'configuration/is';
      readonly configuration: StoreConfiguration;
      readonly lease?: MemberLease;
      readonly incarnation?: number;
    };

export const NO_CONFIGURATION: StoreConfiguration = { epoch: 0, term: 0, members: [], by: -1 };

/** A few numbers. */
export const CONFIGURATION_BYTES = 64;

/** The members whose leases must expire before `proposal` replaces `current`. A proposer has given its own lease up. */
export const leftOutBy = (proposal: StoreConfiguration, current: StoreConfiguration): readonly ProcessId[] =>
  current.members.filter((each) => each !== proposal.by && !proposal.members.includes(each));

const NEVER_ASKED = -1;

interface ServiceState {
  configuration: StoreConfiguration;
  /** A proposal that waits for the leases of the members that it removes. Those leases are not renewed. */
  proposal: StoreConfiguration | undefined;
  /** Until when, on the service's clock. */
  readonly leases: Map<ProcessId, Micros>;
  /** The incarnation in the last request of each replica. */
  readonly incarnations: Map<ProcessId, number>;
}

/**
 * Keeps the configuration in memory, for simulations in which its machine does not fail. `replicas` are told of every change.
 *
 * A proposal stands for a read and a compare-and-set, so it counts only if the service `reaches` the proposer. A replica that can send
 * but not receive takes all others for dead, and would make itself the only member.
 */
export function createConfigurationService(
  environment: Pick<Environment<ConfigurationMessage>, 'send' | 'now' | 'setTimer'>,
  replicas: readonly ProcessId[],
  reaches: (replica: ProcessId) => boolean = () => true,
): Process<ConfigurationMessage> & { readonly state: ServiceState } {
  const incarnations = new Map<ProcessId, number>();
  const state: ServiceState = { configuration: NO_CONFIGURATION, proposal: undefined, leases: new Map(), incarnations };

  const tell = (to: ProcessId, lease?: MemberLease): void =>
    environment.send(
      to,
      {
        kind: 'configuration/is',
        configuration: state.configuration,
        lease,
        incarnation: incarnations.get(to) ?? NEVER_ASKED,
      },
      CONFIGURATION_BYTES,
    );

  const leftOut = (proposal: StoreConfiguration): readonly ProcessId[] => leftOutBy(proposal, state.configuration);

  function decide(): void {
    const { proposal, leases } = state;
    if (proposal === undefined) return;
    const left = Math.max(0, ...leftOut(proposal).map((each) => (leases.get(each) ?? 0) - environment.now()));
    if (left > 0) {
      environment.setTimer(LEASES_OVER, left);
      return;
    }
    state.configuration = proposal;
    state.proposal = undefined;
    for (const replica of replicas) tell(replica);
  }

  function get(from: ProcessId, lease: MemberLease | undefined): void {
    const leaves = state.proposal !== undefined && leftOut(state.proposal).includes(from);
    if (lease === undefined || leaves) {
      tell(from);
    } else {
      state.leases.set(from, environment.now() + lease.lasts);
      tell(from, lease);
    }
  }

  return {
    state,
    start() {},
    receive(from, message) {
      if (message.kind === 'configuration/get') {
        incarnations.set(from, message.incarnation ?? 0);
        get(from, message.lease);
      } else if (message.kind === 'configuration/release') {
        if (message.term === state.configuration.term) state.leases.delete(from);
        decide();
      } else if (message.kind === 'configuration/propose' && reaches(from)) {
        const { configuration } = message;
        const isNext = configuration.epoch === state.configuration.epoch + 1;
        if (!isNext) {
          tell(from);
        } else if (state.proposal === undefined) {
          state.proposal = configuration;
          decide();
        }
      }
    },
    timeout: decide,
    synced() {},
    storageFailed() {},
  };
}

const LEASES_OVER = 1;

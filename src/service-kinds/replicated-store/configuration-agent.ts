/**
 * A configuration service that is another replicated store of the scenario, the *keeper*. Beside every replica runs an agent that
 * reads the configuration there and replaces it by compare-and-set, so only one of several concurrent proposals takes effect.
 *
 * Where members hold leases (`member-leases.ts`), a proposal that removes a member takes two steps: an agent stores it as pending,
 * and any agent puts it into force once the removed members' leases have expired. An agent grants a lease only if it finds no such
 * proposal *after* it has written the renewal. So every granted lease is visible to the agents that wait for its expiry.
 *
 * While the keeper is unavailable no replica can be replaced and no lease is renewed.
 */
import type { ClientPlan } from '../../algorithms/client-library/client-library.ts';
import type { Environment, Message, Process, ProcessId, Recovered, TimerId } from '../../algorithms/environment.ts';
import {
  CONFIGURATION_BYTES,
  type ConfigurationMessage,
  leftOutBy,
  type MemberLease,
  NO_CONFIGURATION,
  type StoreConfiguration,
} from '../../algorithms/replication/configuration/configuration.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { MILLISECOND, type Micros, SECOND } from '../../core/time.ts';
import { createMemberLeases, type MemberLeases } from './member-leases.ts';
import type { ReplicatedStore } from './replicated-store.ts';
import { createStoreCaller, type StoreCaller } from './store-caller.ts';

export interface ConfigurationAgentPlan {
  /** The store whose configuration it is. */
  readonly name: string;
  /** All its replicas: they are told of another configuration. */
  readonly replicas: readonly ProcessId[];
  /** The one that the agent stands beside. */
  readonly beside: ProcessId;
  readonly keeper: Pick<ReplicatedStore, 'processes' | 'createClient'>;
  readonly seed: number;
}

const CALLS = {
  first: 0,
  entryPoints: 'one' as const,
  timeout: 5 * SECOND,
  attemptTimeout: SECOND,
  retry: {
    attempts: 100,
    backoff: { min: 10 * MILLISECOND, max: 200 * MILLISECOND },
    budget: Number.POSITIVE_INFINITY,
    lateAnswers: true,
  },
  valueBytes: CONFIGURATION_BYTES,
} as const satisfies Partial<ClientPlan>;

/** Client libraries use the timers from 0 upwards. */
const LEASES_EXPIRED = -1;

/** The value in the keeper, as JSON. */
interface StoredConfiguration {
  readonly current: StoreConfiguration;
  /** The next configuration, while it waits for leases to expire. */
  readonly pending?: StoreConfiguration;
}

/** What the replica has asked for since the last round began. Replicas repeat their requests, so a failed round drops them. */
interface Requests {
  lease?: MemberLease;
  proposal?: StoreConfiguration;
}

/** Works in rounds, one at a time: renew the lease, read the configuration, answer the replica, change the configuration. */
class ConfigurationAgent implements Process {
  private readonly environment: Environment;
  private readonly plan: ConfigurationAgentPlan;
  private readonly key: string;
  private readonly keeper: StoreCaller;
  private readonly leases: MemberLeases;
  /** The replica has asked for a lease. All replicas have the same options, so the others hold leases too. */
  private usesLeases = false;
  private next: Requests | undefined;
  private busy = false;
  /** The replica ended during this round. Its next incarnation must be answered from a later read. */
  private replicaEnded = false;
  /** When the pending configuration of that epoch may come into force. */
  private due: { readonly epoch: number; readonly at: Micros } | undefined;

  constructor(environment: Environment, plan: ConfigurationAgentPlan) {
    const { name, keeper, seed } = plan;
    const random = randomStream(seed, `retry/${name}/configuration/${environment.self}`);
    this.environment = environment;
    this.plan = plan;
    this.key = `configuration/${name}`;
    this.keeper = createStoreCaller(keeper.createClient, environment, {
      ...CALLS,
      replicas: keeper.processes,
      random,
      followsRedirects: true,
    });
    this.leases = createMemberLeases(environment, this.keeper, `${this.key}/lease`);
  }

  start(recovered: Recovered): void {
    this.keeper.client.start(recovered);
  }

  receive(from: ProcessId, message: Message): void {
    const request = message as ConfigurationMessage;
    if (request.kind === 'configuration/get') this.request(request.lease && { lease: request.lease });
    else if (request.kind === 'configuration/propose') this.request({ proposal: request.configuration });
    else this.keeper.client.receive(from, message);
  }

  timeout(timer: TimerId): void {
    if (timer === LEASES_EXPIRED) this.request();
    else this.keeper.client.timeout(timer);
  }

  disconnected(peer: ProcessId): void {
    if (peer === this.plan.beside) this.replicaEnded = true;
    this.keeper.client.disconnected?.(peer);
  }

  synced(): void {}

  storageFailed(): void {}

  private request(requests?: Requests): void {
    // The first proposal for an epoch stays. A leader that has proposed a transfer soon proposes itself, in case that was lost.
    const waiting = this.next?.proposal;
    const isRival = waiting !== undefined && waiting.epoch === requests?.proposal?.epoch;
    if (!isRival) this.next = { ...this.next, ...requests };
    if (!this.busy) this.nextRound();
  }

  private nextRound(): void {
    const requests = this.next;
    this.next = undefined;
    this.busy = requests !== undefined;
    this.replicaEnded = false;
    if (requests === undefined) return;
    if (requests.lease === undefined) {
      this.read(requests);
      return;
    }
    this.usesLeases = true;
    this.leases.renew(this.plan.beside, requests.lease.lasts, (ok) => (ok ? this.read(requests) : this.nextRound()));
  }

  private read(requests: Requests): void {
    this.keeper.call('read', this.key, {}, ({ type, value }) => {
      if (type === 'ok') this.handle(requests, value as string | null);
      else this.nextRound();
    });
  }

  /** `text` is the value that this round has read. */
  private handle({ lease, proposal }: Requests, text: string | null): void {
    const { beside, replicas } = this.plan;
    const { current, pending }: StoredConfiguration = text === null ? { current: NO_CONFIGURATION } : JSON.parse(text);
    const leaving = pending === undefined ? [] : leftOutBy(pending, current);
    this.tell(beside, current, leaving.includes(beside) ? undefined : lease);
    if (pending !== undefined) {
      this.awaitExpiry(text, pending, leaving);
    } else if (proposal?.epoch === current.epoch + 1) {
      const waits = this.usesLeases && leftOutBy(proposal, current).length > 0;
      this.replace(text, waits ? { current, pending: proposal } : { current: proposal });
    } else {
      // A lease counts from when its last renewal was first seen. Watching all along shortens the wait after a failure.
      const others = lease === undefined ? [] : replicas.filter((replica) => replica !== beside);
      this.leases.observe(others, () => this.nextRound());
    }
  }

  private awaitExpiry(text: string | null, pending: StoreConfiguration, leaving: readonly ProcessId[]): void {
    const { due, environment } = this;
    // Later renewals of the leaving members are not granted, so their keys are read only once.
    if (due?.epoch !== pending.epoch) {
      this.leases.observe(leaving, (at) => {
        if (at === undefined) return this.nextRound();
        this.due = { epoch: pending.epoch, at };
        this.awaitExpiry(text, pending, leaving);
      });
    } else if (environment.now() >= due.at) {
      this.replace(text, { current: pending });
    } else {
      environment.setTimer(LEASES_EXPIRED, due.at - environment.now());
      this.nextRound();
    }
  }

  private replace(expected: string | null, stored: StoredConfiguration): void {
    this.keeper.call('cas', this.key, { expected, value: JSON.stringify(stored) }, ({ type }) => {
      if (type === 'ok' && stored.pending === undefined) {
        for (const replica of this.plan.replicas) this.tell(replica, stored.current);
      } else {
        // The next round continues from what the keeper holds now.
        this.next ??= {};
      }
      this.nextRound();
    });
  }

  private tell(to: ProcessId, configuration: StoreConfiguration, lease?: MemberLease): void {
    if (to === this.plan.beside && this.replicaEnded) return;
    const message: ConfigurationMessage = { kind: 'configuration/is', configuration, lease };
    this.environment.send(to, message, CONFIGURATION_BYTES);
  }
}

export const createConfigurationAgent = (environment: Environment, plan: ConfigurationAgentPlan): Process =>
  new ConfigurationAgent(environment, plan);

/**
 * What runs on the nodes of a replicated store: replicas of its consensus protocol with a state machine on top, or of its
 * replication scheme.
 *
 * They publish, in simulated time: `proposal` for every command that a protocol is handed, `log` for every change of a
 * log, `apply` for every entry that is applied, `grounds` for what decisions rest on, and `served` for every answered
 * request.
 */

import {
  isForwardedRequest,
  isStoreRequest,
  responseBytes,
  type StoreResponse,
} from '../../algorithms/client-library/store-messages.ts';
import type { ConsensusConfig, Grounds, LogObserver } from '../../algorithms/consensus/consensus.ts';
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import type { Environment, Message, ProcessId } from '../../algorithms/environment.ts';
import type { SkippedUpdates } from '../../algorithms/replication/backlog.ts';
import type { ClientRequest } from '../../algorithms/replication/client-request.ts';
import type { InstanceObserver } from '../../algorithms/replication/instance-events.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import type { FailureDomains, SchemeReplica } from '../../algorithms/replication/replication.ts';
import { commandDigest } from '../../algorithms/state-machine/command-digest.ts';
import { keyValue } from '../../algorithms/state-machine/key-value.ts';
import type { KeyValueCommand } from '../../algorithms/state-machine/key-value-command.ts';
import { stateMachines } from '../../algorithms/state-machine/registry.ts';
import type { ReplicatedStateMachine } from '../../algorithms/state-machine/state-machine.ts';
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../core/distributions/distribution.ts';
import { defaultValues } from '../../core/parameters.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { MessageCost, ProcessPlan } from '../../engine/cluster/cluster.ts';
import type { Kernel } from '../../engine/kernel/kernel.ts';
import type { LogObservation, NodeId } from '../../engine/kernel/observation.ts';
import type { Trace } from '../../engine/kernel/trace.ts';
import { createCheckpoints } from './checkpoints.ts';
import { noteLoad, watchLoadOfLate } from './expected-latency.ts';
import { meterReplicas } from './protocol-metrics.ts';
import { createSchemeReplica } from './scheme-replica.ts';
import { createStoreReplica, type StoreReplica } from './store-replica.ts';
import type { ReplicatedStoreSpec } from './store-spec.ts';
import type { StoreVersions } from './store-versions.ts';
import { auditDurability } from './verify/audit-durability.ts';

/** The members of the store, known once all its processes are placed. */
export interface StoreMembers extends Pick<ConsensusConfig, 'voters' | 'learners'> {
  /** The failure domains of the voters, in their order. */
  readonly domains: readonly FailureDomains[];
  readonly hashSalt: number;
  readonly skipped: SkippedUpdates;
  /** The configuration service of the replica on that node. */
  configurationService(node: NodeId): ProcessId | undefined;
  readonly sentinels: readonly ProcessId[];
  /** The median between two processes. */
  readonly roundTrip: (a: ProcessId, b: ProcessId) => Micros;
}

/**
 * Returns the factory of a node's replica, which is called for each incarnation. `versions` is absent if it always runs
 * the same version. RangeError for an unknown protocol, scheme or state machine.
 */
export function hostReplicas(
  kernel: Kernel,
  trace: Trace,
  spec: ReplicatedStoreSpec,
  placement: () => StoreMembers,
  versions: StoreVersions | undefined,
  machineOn?: (node: NodeId) => ReplicatedStateMachine,
): (node: NodeId) => (environment: Environment<Message, unknown>) => StoreReplica | SchemeReplica {
  const protocol = consensusProtocols.get(spec.consensus);
  const scheme = replicationSchemes.get(spec.consensus);
  const { name: chosen, options: machineOptions } = spec.stateMachine ?? {
    name: keyValue.name,
    options: defaultValues(keyValue.options),
  };
  const named = stateMachines.get(chosen);
  if (named === undefined) throw new RangeError(`unknown state machine: ${chosen}`);
  const { name: service, options, shard } = spec;
  const metered = meterReplicas(kernel, spec, versions);

  /** Undefined if no observer subscribes to logs. */
  const observeLog = (process: ProcessId, node: NodeId): LogObserver | undefined => {
    if (!trace.wants('log')) return undefined;
    const publish = (change: LogObservation['change'], index: number, term: number, digest: number): void =>
      trace.publish({ kind: 'log', time: kernel.now, service, process, node, change, index, term, digest });
    return {
      appended(index, term, command) {
        publish('append', index, term, digestOf(command?.data as KeyValueCommand | undefined));
      },
      truncated(from) {
        publish('truncate', from, 0, 0);
      },
      committed(index) {
        publish('commit', index, 0, 0);
      },
    };
  };
  const auditOn = (node: NodeId): ConsensusConfig['audit'] =>
    trace.wants('broken-promise')
      ? auditDurability((breach) =>
          trace.publish({ kind: 'broken-promise', time: kernel.now, service, node, ...breach }),
        )
      : undefined;
  const tellServed = (node: NodeId): void => {
    if (trace.wants('served')) {
      trace.publishUnordered({ kind: 'served', time: kernel.now, service: shard?.store ?? service, node });
    }
  };

  if (protocol !== undefined) {
    return (node) => {
      const machine = machineOn?.(node) ?? named;
      const checkpoints = createCheckpoints(machine);
      return (environment) => {
        const process = environment.self;
        const publishGrounds = (grounds: Grounds): void =>
          trace.publish({ kind: 'grounds', time: kernel.now, service, process, node, grounds });
        const { voters, learners, roundTrip } = placement();
        const log = observeLog(process, node);
        const why = trace.wants('grounds') ? publishGrounds : undefined;
        const load = options.leaderPreference === 'nearest' ? watchLoadOfLate(roundTrip) : undefined;
        const expectedLatency = (leader: ProcessId) =>
          load?.expectedLatency(leader, replica.consensus.status().membership);
        const replica = createStoreReplica(
          metered(environment),
          versions?.begin(node) ?? protocol,
          { voters, learners, options, shard, expectedLatency, log, why, audit: auditOn(node) },
          {
            proposed(command) {
              if (!trace.wants('proposal')) return;
              trace.publish({ kind: 'proposal', time: kernel.now, service, node, digest: digestOf(command) });
            },
            applied(index, term, data, effect) {
              if (!trace.wants('apply')) return;
              const digest = digestOf(data);
              const command = data === undefined ? undefined : commandName(data);
              const time = kernel.now;
              trace.publish({ kind: 'apply', time, service, process, node, index, term, digest, effect, command });
            },
            served: () => tellServed(node),
          },
          { machine, options: machineOptions, checkpoints },
        );
        return load === undefined ? replica : noteLoad(replica, load, options);
      };
    };
  }
  if (scheme === undefined) {
    throw new RangeError(`unknown consensus protocol or replication scheme: ${spec.consensus}`);
  }
  // A replica that joins a chain as its tail may answer the writes that it has fetched once more. Each is served only once.
  const answered = new WeakSet<ClientRequest>();
  const tellServedOnce = (node: NodeId, request: ClientRequest): void => {
    if (answered.has(request)) return;
    if (request.command.op !== 'read') answered.add(request);
    tellServed(node);
  };
  return (node) => (environment) => {
    const { voters: replicas, domains, hashSalt, skipped, sentinels, configurationService: serviceOf } = placement();
    const configurationService = serviceOf(node) ?? environment.self;
    const log = observeLog(environment.self, node);
    const machine = machineOn?.(node) ?? named;
    const instances = scheme.ordersByDependencies && observeInstances(kernel, trace, service, node);
    const config = {
      replicas,
      domains,
      hashSalt,
      configurationService,
      sentinels,
      options,
      machine,
      machineOptions,
      log,
      instances,
      skipped,
      // A copy would apply its log to a state machine that may have observers.
      audit: machine === keyValue ? auditOn(node) : undefined,
    };
    return createSchemeReplica(metered(environment), scheme, config, (request) => tellServedOnce(node, request));
  };
}

function observeInstances(kernel: Kernel, trace: Trace, service: string, node: NodeId): InstanceObserver {
  return {
    step: trace.wants('instance-step')
      ? (step) => trace.publish({ kind: 'instance-step', time: kernel.now, service, node, step })
      : undefined,
    ordered: ({ isFast, commitLatency, executionLatency }) =>
      trace.publishUnordered({
        kind: 'ordered-command',
        time: kernel.now,
        service,
        node,
        isFast,
        commitLatency,
        executionLatency,
      }),
  };
}

const digestOf = (command: KeyValueCommand | undefined): number => (command === undefined ? 0 : commandDigest(command));

/** The same in every attempt. */
const commandName = ({ session }: KeyValueCommand): string | undefined =>
  session === undefined ? undefined : `${session.client}/${session.session}/${session.sequence}`;

/**
 * CPU time: requests on any core, messages one at a time. A message between replicas is charged to its sender, so a leader's cost does
 * not depend on how many acknowledgements its followers merge. Any other, such as a role check, is charged on arrival.
 * A forwarded request costs both replicas as much as a client's. Streams `cpu/<process>/…`.
 */
export function replicaCosts(
  spec: Pick<ReplicatedStoreSpec, 'requestCost' | 'messageCost' | 'receiveCost' | 'forwarding'>,
  peers: number,
  seed: number,
  process: string,
  isRequest: (message: Message) => boolean = isStoreRequest,
): Pick<ProcessPlan, 'cost' | 'sending'> {
  const request = costOf(spec.requestCost, 'parallel', seed, `cpu/${process}/request`);
  const message = costOf(spec.messageCost, 'serial', seed, `cpu/${process}/message`);
  const receive = spec.receiveCost && costOf(spec.receiveCost, 'serial', seed, `cpu/${process}/receive`);
  return {
    cost: (received) => (isRequest(received) ? request() : message()),
    sending: { send: message, receive, peers, isRequest: spec.forwarding && isForwardedRequest },
  };
}

function costOf(spec: DistributionSpec, thread: MessageCost['thread'], seed: number, name: string): () => MessageCost {
  const distribution = createDistribution(spec);
  if (spec.kind === 'constant') {
    const cost: MessageCost = { time: Math.round(spec.value), thread };
    return () => cost;
  }
  const random = randomStream(seed, name);
  return () => ({ time: Math.round(distribution.sample(random)), thread });
}

/** A full CPU queue: clients are told, messages of the protocol are dropped, which it takes for a slow network. */
export function refuseRequest(from: ProcessId, message: Message, environment: Environment<Message, unknown>): void {
  if (!isStoreRequest(message)) return;
  const { operation, attempt } = message;
  const response: StoreResponse = { kind: 'store/response', operation, attempt, answer: { status: 'overload' } };
  environment.send(from, response, responseBytes(0));
}

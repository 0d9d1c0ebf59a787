/**
 * The running members of a group, each of which hosts a failure detector. Their messages cross the network and wait for
 * the CPU, but their timers do not. A slow machine therefore answers late, as it does in reality.
 */

import type { Detector, DetectorEnvironment, Watchfulness } from '../../../algorithms/detection/detector.ts';
import { detectionAlgorithms } from '../../../algorithms/detection/registry.ts';
import type { Environment, Message, Process, ProcessId } from '../../../algorithms/environment.ts';
import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import type { DistributionSpec } from '../../../core/distributions/distribution.ts';
import type { ParameterValues } from '../../../core/parameters.ts';
import { hashSaltOf } from '../../../core/random/hash-salt.ts';
import { randomStream } from '../../../core/random/random-stream.ts';
import type { Micros } from '../../../core/time.ts';
import type { Cluster, MessageCost } from '../../cluster/cluster.ts';
import { requireSynchronous } from '../../cluster/require-synchronous.ts';
import type { Transport } from '../../cluster/topology.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { policyMetersOf } from '../../measure/policy-metrics.ts';
import type { CheckedMember } from '../../verify/checked-service.ts';

/** A failure detector, and how its messages travel. */
export interface DetectorSpec {
  /** Name of the failure detector in the registry. */
  readonly detector: string;
  readonly options: ParameterValues;
  readonly transport: Transport;
  /** CPU time for a message, one at a time for each member. */
  readonly messageCost: DistributionSpec;
}

export interface MemberGroupSpec extends DetectorSpec {
  readonly name: string;
  /** The nodes, each of which runs one member. */
  readonly nodes: readonly NodeId[];
}

/** A membership group as faults and observers see it. It is also a `ServiceView` (engine/faults/world.ts). */
export interface MembershipGroup {
  readonly name: string;
  readonly spec: MemberGroupSpec;
  replicas(): readonly NodeId[];
  /** A membership group has no leader. */
  leader(): undefined;
  /** The quiescence of the member on that node, see `Detector`. Also undefined if no member runs there. */
  quiescence(node: NodeId): Watchfulness | undefined;
  /** Whether the member on `by` has marked the member on `node` as failed. */
  convicts(by: NodeId, node: NodeId): boolean;
  /** Undefined if no member runs on that node. */
  memberOn(node: NodeId): CheckedMember | undefined;
  /** The node of a member, once the group has started; undefined for any other process. */
  nodeOfMember(process: ProcessId): NodeId | undefined;
  /** Calls `sent` for every message that a member sends, with its size. The callback must not influence the run. */
  watchTraffic(sent: (time: Micros, bytes: number) => void): void;
}

/** What the process of a member has of its environment. */
type Host = Pick<Environment<Message, unknown>, 'self' | 'now' | 'random' | 'setTimer' | 'cancelTimer' | 'send'>;

/** A member that does nothing else. */
export const asProcess = (member: Detector): Process => ({
  start: () => member.start(),
  receive: (from, message) => member.receive(from, message),
  timeout: (timer) => member.timeout(timer),
  synced() {},
  storageFailed() {},
});

export interface MemberGroup extends MembershipGroup {
  /** Starts a new incarnation of the member on that node, replacing any previous one. */
  begin(node: NodeId, host: Host, watches: Pick<DetectorEnvironment, 'peers' | 'hub' | 'judge'>): Detector;
  ended(node: NodeId): void;
  /** The cost of messages to the process with that name. */
  costOf(process: string): () => MessageCost;
}

/** RangeError for an unknown detector. */
export function createMemberGroup(cluster: Cluster, kernel: Kernel, spec: MemberGroupSpec, seed: number): MemberGroup {
  const algorithm = detectionAlgorithms.get(spec.detector);
  if (algorithm === undefined) throw new RangeError(`unknown failure detector: ${spec.detector}`);
  const record = policyMetersOf(kernel).recordOf(spec.name, algorithm);
  let sent: (time: Micros, bytes: number) => void = () => {};
  const living = new Map<NodeId, Detector>();
  const running = new Map<NodeId, CheckedMember>();
  /** By member: the peers that it has marked failed. */
  const failed = new Map<NodeId, Set<NodeId>>();
  /** Counted here and not by the host, because a control plane restarts its detector within one process. */
  const starts = new Map<NodeId, number>();
  const nodes = new Map<ProcessId, NodeId>();
  return {
    name: spec.name,
    spec,
    replicas: () => spec.nodes,
    leader: () => undefined,
    quiescence: (node) => living.get(node)?.quiescence?.((member) => cluster.connected(node, cluster.nodeOf(member))),
    convicts: (by, node) => failed.get(by)?.has(node) === true,
    memberOn: (node) => running.get(node),
    nodeOfMember: (process) => nodes.get(process),
    watchTraffic(watcher) {
      sent = watcher;
    },
    begin(node, host, { peers, hub, judge }) {
      const convicted = new Set<NodeId>();
      failed.set(node, convicted);
      if (nodes.size === 0) for (const member of [host.self, ...peers]) nodes.set(member, cluster.nodeOf(member));
      const incarnation = starts.get(node) ?? 0;
      starts.set(node, incarnation + 1);
      running.set(node, { incarnation, startedAt: host.now(), now: () => host.now() });
      const detector = algorithm.create(
        {
          self: host.self,
          incarnation,
          peers,
          hub,
          hashSalt: hashSaltOf(seed),
          now: () => host.now(),
          random: () => host.random(),
          record,
          setTimer: (timer, delay) => host.setTimer(timer, delay),
          cancelTimer: (timer) => host.cancelTimer(timer),
          send(to, message, bytes) {
            sent(kernel.now, bytes);
            host.send(to, message, bytes);
          },
          judge(peer, standing) {
            if (standing === 'failed') convicted.add(cluster.nodeOf(peer));
            else convicted.delete(cluster.nodeOf(peer));
            judge(peer, standing);
          },
        },
        spec.options,
      );
      requireSynchronous(detector, algorithm.name);
      living.set(node, detector);
      return detector;
    },
    ended(node) {
      living.delete(node);
      running.delete(node);
      failed.delete(node);
    },
    costOf(process) {
      const distribution = createDistribution(spec.messageCost);
      const random = randomStream(seed, `cpu/${process}`);
      return () => ({ time: Math.round(distribution.sample(random)), thread: 'serial', preempts: true });
    },
  };
}

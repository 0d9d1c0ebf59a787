/**
 * The network carries messages between processes.
 *
 * - A *link* (`link.ts`) is the one-way path between two machines, with its latency, bandwidth and losses.
 * - An *impairment* (`impairments.ts`) is a fault's change to some links, such as a partition or a delay.
 * - A *flow* (`flow.ts`) is the messages from one process to another, over one link.
 * - A *transport* turns a flow's messages into arrival events of the kernel: `stream.ts` like one TCP connection,
 *   `separate-connections.ts` like a TCP connection for each request, and `datagram.ts` like UDP.
 *
 * Before its transport, a message may wait for its sender's CPU (`outbox.ts`), and then for the bandwidth of both machines (`node-ports.ts`).
 *
 * `tables/` has the memory layout that makes this fast in large clusters.
 */

import type { Message, ProcessId } from '../../../algorithms/environment.ts';
import { type Micros, SECOND } from '../../../core/time.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { LinkImpairment, MessageTampering } from '../control.ts';
import { type LinkTouch, noteTouch } from '../link-touch.ts';
import { hasBandwidth, type NodePlan, type Topology } from '../topology.ts';
import { createDatagramTransport, type DatagramTransport } from './datagram.ts';
import type { Correspondent, Endpoint, Receiver } from './endpoint.ts';
import { type ActiveImpairment, createImpairments, type Impairments, tamperingOf } from './impairments.ts';
import { linkBetween } from './link.ts';
import { MessageFingerprint } from './message-fingerprint.ts';
import type { MessageObserver } from './message-observer.ts';
import { type LinkParts, NetworkLinks } from './network-links.ts';
import { NodePorts } from './node-ports.ts';
import type { Outbox } from './outbox.ts';
import { STREAM_OPTIONS, type StreamOptions } from './retransmission.ts';
import { chanceWithin, medianExtraLatency, packetDelays } from './round-trip.ts';
import { SeparateTransport } from './separate-connections.ts';
import { StreamTransport } from './stream.ts';
import type { StreamBreaks } from './stream-breaks.ts';
import {
  DATAGRAMS,
  type FlowNumber,
  FlowTable,
  NO_FLOW,
  ONE_STREAM,
  SEPARATE_CONNECTIONS,
} from './tables/flow-table.ts';

export interface NetworkParts extends LinkParts {
  readonly kernel: Kernel;
  readonly observer: MessageObserver;
  readonly receiver: Receiver;
  /** All processes, by id. */
  readonly endpoints: readonly Endpoint[];
  /** The running incarnation of each process, by id. */
  readonly incarnations: readonly (Correspondent | undefined)[];
  readonly stream?: StreamOptions;
}

/** What the operating system still sends on a connection of a process that has ended: the largest `tcp_wmem` of Linux. */
const SOCKET_BUFFER_BYTES = 4 * 1024 * 1024;

export class Network {
  /** Undefined unless some machine has a bandwidth. */
  readonly ports: NodePorts | undefined;
  private readonly parts: NetworkParts;
  private readonly fingerprint: MessageFingerprint;
  private readonly observer: MessageObserver;
  private readonly impairments: Impairments;
  private readonly links: NetworkLinks;
  private readonly table: FlowTable;
  private readonly datagrams: DatagramTransport;
  private readonly streams: StreamTransport;
  private readonly separate: SeparateTransport;

  constructor(parts: NetworkParts) {
    const { kernel, observer, incarnations, stream = streamOptionsOf(parts.topology) } = parts;
    this.parts = parts;
    this.fingerprint = new MessageFingerprint(kernel.fingerprint);
    this.observer = observer;
    this.impairments = createImpairments(parts.distribution);
    this.links = new NetworkLinks(parts, this.impairments);
    this.table = new FlowTable(this.impairments, this.links);
    this.ports = parts.topology.nodes.some(hasBandwidth) ? this.createPorts() : undefined;
    const receiver = this.ports === undefined ? parts.receiver : this.withdrawingAtBreaks(this.ports);
    this.datagrams = createDatagramTransport(kernel, this.table, incarnations, this.impairments, observer, receiver);
    const { table, impairments } = this;
    const transport = { kernel, table, incarnations, impairments, observer, receiver, options: stream };
    this.streams = new StreamTransport(transport);
    this.separate = new SeparateTransport(transport);
  }

  private createPorts(): NodePorts {
    const { kernel, topology, transfers } = this.parts;
    return new NodePorts({
      kernel,
      nodes: topology.nodes,
      flows: this.table.flows,
      transfers,
      isSeparate: ({ flow, payload }) => this.isSeparate(flow, payload),
      passed: ({ flow, payload, tampering, bytes }) => this.transmitOrTamper(flow, payload, tampering, bytes),
    });
  }

  /** The messages that wait at ports are lost with their connection, and must not open the next one. */
  private withdrawingAtBreaks(ports: NodePorts): Receiver {
    const { receiver } = this.parts;
    return {
      message: (to, from, payload) => receiver.message(to, from, payload),
      disconnected: (end, peer) => {
        for (const { payload } of ports.withdraw(this.flowBetween(end.self, peer)))
          this.observer.dropped(peer, payload, 'connection broken');
        receiver.disconnected(end, peer);
      },
    };
  }

  send(from: Correspondent, to: ProcessId, message: Message, bytes: number): void {
    const flow = this.flowFrom(from, to);
    this.fingerprint.add(message.kind, bytes);
    const payload = this.observer.sent(from.self, to, message, bytes);
    // A fault selects a message by the time of its sending, however long it then waits.
    const tampering =
      this.impairments.tamperings === 0
        ? undefined
        : tamperingOf(this.table.flows[flow], message.kind, this.impairments);
    const { outbox } = from;
    if (outbox !== undefined && to !== from.self && this.parts.endpoints[to].outbox !== undefined) {
      const time = this.sendTime(outbox, message);
      if (outbox.length > outbox.dropsAbove) this.observer.dropped(to, payload, 'queue full');
      else if (time > 0 || outbox.length > 0) outbox.add(time, flow, payload, tampering, bytes);
      else this.leave(flow, payload, tampering, bytes);
    } else if (this.ports === undefined && tampering === undefined) this.transmit(flow, payload, bytes);
    else this.leave(flow, payload, tampering, bytes);
  }

  protected sendTime(outbox: Outbox, _message: Message): Micros {
    return outbox.plan.send().time;
  }

  /** The CPU has done the work of the outbox's oldest message. */
  sendOldest(outbox: Outbox): void {
    const { flow, payload, tampering, bytes } = outbox.take();
    if (payload !== undefined) this.leave(flow, payload, tampering, bytes);
  }

  expedite({ outbox }: Endpoint): void {
    outbox?.expedite(({ flow, payload, tampering, bytes }) => this.leave(flow, payload, tampering, bytes));
  }

  private leave(flow: FlowNumber, payload: unknown, tampering: MessageTampering | undefined, bytes: number): void {
    if (this.ports !== undefined) this.ports.send({ flow, payload, tampering, bytes });
    else if (tampering === undefined) this.transmit(flow, payload, bytes);
    else this.transmitOrTamper(flow, payload, tampering, bytes);
  }

  private transmit(flow: FlowNumber, payload: unknown, bytes: number): void {
    const carrier = this.table.carrier(flow);
    if (carrier === ONE_STREAM) this.streams.send(flow, payload, bytes);
    else if (carrier === SEPARATE_CONNECTIONS) this.separate.send(flow, payload, bytes);
    else if (carrier === DATAGRAMS) this.datagrams.send(flow, payload, bytes);
    else if (this.isSeparate(flow, payload)) this.separate.sendBesideStream(flow, payload, bytes);
    else this.streams.send(flow, payload, bytes);
  }

  /** Whether the message has a connection to itself. */
  private isSeparate(flow: FlowNumber, payload: unknown): boolean {
    const { connections } = this.table.flows[flow];
    return (
      connections?.kind === 'separate' || connections?.checks?.kinds.includes(this.observer.peek(payload).kind) === true
    );
  }

  /** The part that ends the flow's connections. */
  private ownerOf(flow: FlowNumber): StreamBreaks | SeparateTransport {
    return this.table.flows[flow].connections?.kind === 'separate' ? this.separate : this.streams.breaks;
  }

  /** See `Cluster.handshake`. */
  handshake(caller: ProcessId, server: ProcessId, limit = Number.POSITIVE_INFINITY): Micros {
    const from = this.parts.endpoints[caller];
    const to = this.parts.endpoints[server];
    const time = to.dead ? Number.POSITIVE_INFINITY : this.links.drawRoundTrip(from.plan, to.plan, limit);
    if (time < limit && from.connections?.kind === 'shared') this.streams.reconnect(this.flowBetween(caller, server));
    return time;
  }

  /** A fault may drop, delay, duplicate or deliver single messages of a kind. */
  private transmitOrTamper(
    flow: FlowNumber,
    payload: unknown,
    tampering: MessageTampering | undefined,
    bytes: number,
  ): void {
    const { table, datagrams } = this;
    if (tampering === undefined || tampering.action === 'duplicate') this.transmit(flow, payload, bytes);
    if (tampering === undefined) return;
    if (tampering.action === 'drop') this.observer.dropped(table.receiver(flow), payload, 'tampered');
    else datagrams.sendTampered(flow, payload, bytes, tampering.by, tampering.action === 'deliver' ? 'now' : 'arrival');
  }

  /** A process has died; `silently` if its machine lost its power. Its `alive` is false by now. */
  ended(endpoint: Endpoint, silently: boolean): void {
    this.flush(endpoint, silently ? Number.NEGATIVE_INFINITY : SOCKET_BUFFER_BYTES);
    for (const flow of this.table.of(endpoint.id)) {
      this.ownerOf(flow).ended(flow, silently);
      this.cutQueue(flow, silently);
    }
  }

  /** The messages that wait for a link's bandwidth are still at their sender, like those that wait at a port. */
  private cutQueue(number: FlowNumber, silently: boolean): void {
    const flow = this.table.flows[number];
    const { queue, from, to } = flow;
    const now = this.parts.kernel.machineNow;
    flow.queue = undefined;
    if (queue === undefined || queue.sentAt <= now) return;
    queue.cutAt = silently ? now : now + (SOCKET_BUFFER_BYTES * SECOND) / this.bandwidth(from.plan, to.plan);
    if (queue.cutAt < queue.sentAt) this.streams.cutOff(number, queue.cutAt);
    if (silently) flow.link.clearQueue();
  }

  /** Transmits the waiting messages of a process at once, up to `bytesMax` on each flow, and drops the rest. */
  private flush({ id, outbox }: Endpoint, bytesMax: number): void {
    const { ports, table } = this;
    const waiting = ports === undefined ? [] : [...table.of(id)].flatMap((flow) => ports.withdraw(flow));
    while (outbox !== undefined && outbox.length > 0) waiting.push(outbox.take());
    const bytesByFlow = new Map<FlowNumber, number>();
    for (const { flow, payload, tampering, bytes } of waiting) {
      if (payload === undefined) continue;
      const total = (bytesByFlow.get(flow) ?? 0) + bytes;
      bytesByFlow.set(flow, total);
      if (total <= bytesMax) this.transmitOrTamper(flow, payload, tampering, bytes);
      else this.observer.dropped(table.receiver(flow), payload, 'lost in the crash');
    }
  }

  /** Applies an impairment to its links, and returns the function that ends it. */
  impair(impairment: LinkImpairment): () => void {
    const undo = this.impairments.add(impairment);
    if (impairment.bandwidth === undefined && impairment.extraLatency === undefined) return undo;
    const { kernel, stream = streamOptionsOf(this.parts.topology) } = this.parts;
    const isCap = impairment.bandwidth !== undefined;
    const updateBacklogs = (): void => {
      if (isCap) for (const link of this.links.made()) link.backlog(kernel.machineNow);
    };
    updateBacklogs();
    return () => {
      undo();
      updateBacklogs();
      // A packet keeps the delay that it was sent with, unless a real connection would have timed out and been reopened.
      this.resendInFlight(impairment, isCap ? 0 : stream.userTimeout);
    };
  }

  /** See `ClusterControl.resetConnections`. */
  reset(one: ReadonlySet<NodeId>, other: ReadonlySet<NodeId>, touch?: LinkTouch): void {
    const { flows } = this.table;
    // A process that is notified may open further flows.
    const count = flows.length;
    for (let flow = 0; flow < count; flow += 2) {
      const from = flows[flow].from.plan.id;
      const to = flows[flow].to.plan.id;
      const isBetween = (one.has(from) && other.has(to)) || (one.has(to) && other.has(from));
      if (isBetween && from !== to && this.ownerOf(flow).cut(flow)) noteTouch(touch);
    }
  }

  /** Breaks the connection between two processes, if there is one. */
  cut(one: ProcessId, other: ProcessId): void {
    const flow = this.flowBetween(one, other);
    this.ownerOf(flow).cut(flow);
  }

  /** See `Cluster.retransmissions`. */
  retransmissions(from: ProcessId, to: ProcessId): number {
    const flow = this.table.find(from, to);
    const { ends } = this.table;
    return flow === NO_FLOW || ends.retry(flow) === 0 ? 0 : ends.retries(flow) + 1;
  }

  blocked(from: NodePlan, to: NodePlan): boolean {
    return this.links.between(from, to).blocked();
  }

  /** Bytes per second: the lowest of the link's own limit and those of its impairments; 0 if no packet gets through. */
  bandwidth(from: NodePlan, to: NodePlan): number {
    let rate = linkBetween(this.parts.topology.links, from, to).bandwidth;
    for (const impairment of this.impairmentsOn(from.id, to.id)) {
      noteTouch(impairment.touch);
      rate = Math.min(rate, impairment.blocked || impairment.loss === 1 ? 0 : impairment.bandwidth);
    }
    return rate;
  }

  get linksVersion(): number {
    return this.impairments.version;
  }

  /** See `Cluster.reaches`. The impairments count as touched only if they prevent the round trip. */
  reaches(one: NodeId, other: NodeId, timeout: Micros): boolean {
    if (this.impairments.active.length === 0) return true;
    const met = [...this.impairmentsOn(one, other), ...this.impairmentsOn(other, one)];
    if (met.length === 0) return true;
    const { topology, stream = streamOptionsOf(topology) } = this.parts;
    const delays = (from: NodeId, to: NodeId) => {
      const roundTrip = (): Micros => this.links.between(topology.nodes[from], topology.nodes[to]).roundTrip;
      return packetDelays(this.impairmentsOn(from, to), stream, roundTrip, timeout);
    };
    if (chanceWithin(delays(one, other), delays(other, one), timeout) >= 0.5) return true;
    for (const { touch } of met) noteTouch(touch);
    return false;
  }

  /** See `Cluster.addedLatency`. */
  addedLatency(from: NodeId, to: NodeId): number {
    return medianExtraLatency(this.impairmentsOn(from, to));
  }

  private impairmentsOn(from: NodeId, to: NodeId): ActiveImpairment[] {
    return from === to ? [] : this.impairments.active.filter((each) => each.from.has(from) && each.to.has(to));
  }

  /** The time that the messages queued for the link still take. */
  backlog(from: NodePlan, to: NodePlan): number {
    return this.links.between(from, to).backlog(this.parts.kernel.machineNow);
  }

  /** The number of messages in flight that a fault has delayed or duplicated. */
  late(): number {
    return this.datagrams.late();
  }

  /** Datagrams in flight keep their arrival times, since they hold up no other message. */
  private resendInFlight({ from, to }: LinkImpairment, slack: Micros): void {
    const senders = new Set(from);
    const receivers = new Set(to);
    this.table.flows.forEach((ends, flow) => {
      const isImpaired = senders.has(ends.from.plan.id) && receivers.has(ends.to.plan.id);
      if (!isImpaired) return;
      this.streams.resendInFlight(flow, slack);
      this.separate.resendInFlight(flow, slack);
    });
  }

  private flowBetween(from: ProcessId, to: ProcessId): FlowNumber {
    const flow = this.table.find(from, to);
    if (flow !== NO_FLOW) return flow;
    const { endpoints } = this.parts;
    return this.table.add(endpoints[from], endpointOf(endpoints, to));
  }

  /** Most messages are responses, so the flow back to the sender of the last received message is tried first. */
  private flowFrom({ answer, self }: Correspondent, to: ProcessId): FlowNumber {
    return answer !== NO_FLOW && this.table.receiver(answer) === to ? answer : this.flowBetween(self, to);
  }
}

function endpointOf(endpoints: readonly Endpoint[], id: ProcessId): Endpoint {
  const endpoint = endpoints[id];
  if (endpoint === undefined) throw new RangeError(`no process ${id}: there are ${endpoints.length}`);
  return endpoint;
}

const streamOptionsOf = ({ streamTimeout = STREAM_OPTIONS.userTimeout }: Topology): StreamOptions => ({
  ...STREAM_OPTIONS,
  userTimeout: streamTimeout,
});

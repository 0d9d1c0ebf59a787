/**
 * Shows the shortcuts whether the connections of a store's callers have followed the state of the store. A connection to a replica that
 * has crashed can stay open for 15 minutes, and a closed one can take two minutes to open again. The timers behind that must keep running,
 * and the requests of such a period are no sample of any other.
 */
import type { ClientConnections, StoreClient } from '../../algorithms/client-library/client-library.ts';
import type { ProcessId } from '../../algorithms/environment.ts';
import type { Cluster } from '../../engine/cluster/cluster.ts';
import type { ReplicaSet, StoreContext } from './replica-set.ts';

/** Packet loss alone seldom needs more tries. Together they take over a second. */
const USUAL_RETRANSMISSIONS = 3;

/** Callers that merely lack a further connection lose no request, so the name of a state does not list them. */
const RECONNECTING = ' reconnecting';

const NONE: ClientConnections = { open: [], closed: [] };

/** What a replica does with a caller's packets. Only `unanswered` ones are retransmitted. */
type Reaction = 'answered' | 'refused' | 'unanswered' | 'paused';

export class CallerConnections {
  /** The last result of `lagOf` for each caller. */
  private readonly known = new Map<ProcessId, string>();
  /** The latest incarnation of each caller that reports its connections. */
  private readonly clients = new Map<ProcessId, StoreClient>();
  /** The latest incarnation of every caller. */
  private readonly all = new Map<ProcessId, StoreClient>();
  private readonly context: StoreContext;
  private readonly cluster: Cluster;
  private readonly replicas: ReplicaSet;

  constructor(context: StoreContext, replicas: ReplicaSet) {
    this.context = context;
    this.cluster = context.cluster;
    this.replicas = replicas;
  }

  watch(caller: ProcessId, client: StoreClient): void {
    this.all.set(caller, client);
    if (client.connections !== undefined) this.clients.set(caller, client);
  }

  /** Names the connections that keep a silent replica or lack a working one. Empty if there are none, so that timers may stand still. */
  lag(): string {
    let name = '';
    let isReconnecting = false;
    for (const caller of this.clients.keys()) {
      const lag = this.lagOf(caller);
      if (lag === RECONNECTING) isReconnecting = true;
      else if (lag !== '') name += ` ${caller}${lag}`;
    }
    return isReconnecting ? name + RECONNECTING : name;
  }

  /** See `ClientPlan.connectionsChanged`. */
  changed(caller: ProcessId): void {
    const { trace, kernel, spec } = this.context;
    const known = this.known.get(caller) ?? '';
    if (this.lagOf(caller) !== known) trace.publish({ kind: 'connections', time: kernel.now, service: spec.name });
  }

  /** Whether a caller has yet to send anything to a silent replica. The timeout of its connection starts only then. */
  awaitRequests(): boolean {
    return [...this.clients.keys()].some((caller) =>
      this.connectionsOf(caller)?.open.some(
        (replica) =>
          this.reactionOf(caller, replica) === 'unanswered' && this.cluster.retransmissions(caller, replica) === 0,
      ),
    );
  }

  /**
   * Whether an operation waits for a replica that is down, although another one leads. When it times out, its caller moves on to the
   * next replica, and can thereby send further operations to the same dead one.
   */
  missLeader(): boolean {
    const { cluster } = this;
    const isDown = (process: ProcessId): boolean => !cluster.isRunning(cluster.nodeOf(process));
    const isAstray = ([caller, client]: [ProcessId, StoreClient]): boolean =>
      !isDown(caller) && client.waiting().some(({ asked }) => asked !== undefined && isDown(asked));
    return this.replicas.leader() !== undefined && [...this.all].some(isAstray);
  }

  /** Names the replicas that callers keep to, where that is not the leader. Latency and load depend on them. */
  entryPoints(): string {
    let name = '';
    for (const caller of this.clients.keys()) {
      const connections = this.connectionsOf(caller);
      if (connections?.isSticky) name += ` ${caller} at ${connections.open}`;
    }
    return name;
  }

  private lagOf(caller: ProcessId): string {
    const { open, closed } = this.connectionsOf(caller) ?? NONE;
    let lag = open.length === 0 && closed.length > 0 ? ' has none' : '';
    for (const replica of open) if (this.isStalled(caller, replica)) lag += ` keeps ${replica}`;
    if (closed.some((replica) => this.isUsable(caller, replica))) lag += RECONNECTING;
    this.known.set(caller, lag);
    return lag;
  }

  private connectionsOf(caller: ProcessId): ClientConnections | undefined {
    const { cluster } = this;
    const isRunning = cluster.isRunning(cluster.nodeOf(caller)) && cluster.processAt(caller) !== undefined;
    return isRunning ? this.clients.get(caller)?.connections?.() : undefined;
  }

  private isStalled(caller: ProcessId, replica: ProcessId): boolean {
    const reaction = this.reactionOf(caller, replica);
    if (reaction === 'unanswered' || reaction === 'paused') return true;
    return this.cluster.retransmissions(caller, replica) > USUAL_RETRANSMISSIONS;
  }

  private isUsable(caller: ProcessId, replica: ProcessId): boolean {
    return this.reactionOf(caller, replica) === 'answered' && this.replicas.takesRequests(this.cluster.nodeOf(replica));
  }

  private reactionOf(caller: ProcessId, replica: ProcessId): Reaction {
    const { cluster } = this;
    const from = cluster.nodeOf(caller);
    const to = cluster.nodeOf(replica);
    if (!cluster.hasPower(to) || cluster.isCutOff(from, to) || cluster.isCutOff(to, from)) return 'unanswered';
    if (cluster.processAt(replica) === undefined) return 'refused';
    return cluster.isRunning(to) ? 'answered' : 'paused';
  }
}

/** Hosts a process on its machine, across all of its incarnations. */

import type { ProcessId } from '../../algorithms/environment.ts';
import type { RandomStream } from '../../core/random/random-stream.ts';
import type { Micros } from '../../core/time.ts';
import type { ProcessPlan } from './cluster.ts';
import type { Disk } from './disk/disk.ts';
import type { DiskLog } from './disk/log-file.ts';
import type { ConnectionPlan, Endpoint } from './network/endpoint.ts';
import type { Outbox } from './network/outbox.ts';
import type { ClusterNode, HeldEvent } from './node.ts';
import type { ProcessIncarnation } from './process-incarnation.ts';
import type { NodePlan, Transport } from './topology.ts';
import type { WaitingRequests } from './waiting-requests.ts';

export class Host implements Endpoint {
  readonly id: ProcessId;
  readonly process: ProcessPlan;
  readonly node: ClusterNode;
  readonly plan: NodePlan;
  /** Not to run: an operator has switched it off. */
  off = false;
  /** It has stopped itself, and has not been started since. */
  hasHalted = false;
  /** The process starts as soon as its node runs: it was switched on or added while the node was paused or down. */
  due = false;
  /** The process has been removed from its node, and never starts again. */
  removed = false;
  /** How often the process has been started. */
  starts = 0;
  /** The stream goes on over restarts. */
  random: RandomStream | undefined;
  /** Where the requests of its service on this machine are counted. Undefined until one has arrived. */
  requests: WaitingRequests | undefined = undefined;
  /** Undefined if sending takes no CPU time. */
  outbox: Outbox | undefined = undefined;
  /** What has arrived from peers while its thread was sending. */
  arrivals: (HeldEvent & { readonly since: Micros })[] | undefined = undefined;
  /** Undefined while the node's disk is unused. */
  private openedLog: DiskLog | undefined = undefined;
  /** The current incarnation of every process. */
  private readonly incarnations: (ProcessIncarnation | undefined)[];

  /** `incarnations`: the running incarnation of every process, by id. The host keeps its own entry up to date. */
  constructor(
    id: ProcessId,
    process: ProcessPlan,
    node: ClusterNode,
    incarnations: (ProcessIncarnation | undefined)[],
  ) {
    this.id = id;
    this.process = process;
    this.node = node;
    this.plan = node.plan;
    if (node.usedDisk !== undefined) this.openLog(node.usedDisk);
    node.cpu?.addOwner(id);
    this.random = undefined;
    this.incarnations = incarnations;
    this.life = undefined;
  }

  get log(): DiskLog {
    return this.openedLog ?? this.openLog(this.node.disk);
  }

  /** Opens the process's log on its node's disk, unless it is open. */
  openLog(disk: Disk): DiskLog {
    this.openedLog ??= disk.openLog(this.id);
    return this.openedLog;
  }

  /** Frees the storage and the CPU lanes of a removed process. */
  dispose(): void {
    this.node.disk.deleteLog(this.log);
    this.node.cpu?.removeOwner(this.id);
    this.random = undefined;
  }

  /** Undefined while it does not run. */
  get life(): ProcessIncarnation | undefined {
    return this.incarnations[this.id];
  }

  set life(life: ProcessIncarnation | undefined) {
    this.incarnations[this.id] = life;
  }

  /** A shard or a part of a service runs under a name such as `db/2`. */
  get wholeService(): string {
    return this.process.service.split('/')[0];
  }

  get transport(): Transport {
    return this.process.transport;
  }

  get connections(): ConnectionPlan | undefined {
    return this.process.connections;
  }

  get alive(): boolean {
    return this.life !== undefined;
  }

  get dead(): boolean {
    return this.node.state === 'crashed';
  }
}

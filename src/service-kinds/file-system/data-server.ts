/** A data server's process. It serves reads and writes one after the other, sharing its disk with copies and backups. */
import type { Environment, Message, Process, ProcessId, TimerId } from '../../algorithms/environment.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import { type DiskFaults, NO_DISK_FAULTS } from '../../engine/cluster/disk/disk-faults.ts';
import type { BlockLayer } from './blocks/block-layer.ts';
import type { BlockState } from './blocks/block-state.ts';

export interface DataRequest extends Message {
  readonly kind: 'files/read' | 'files/write';
  readonly id: number;
  readonly client: ProcessId;
  readonly block: number;
  readonly bytes: number;
  /** The rest of a write's pipeline. */
  readonly downstream: readonly ProcessId[];
}

export interface DataReply extends Message {
  readonly kind: 'files/reply';
  readonly id: number;
  /** False after a checksum error, on a full disk, or if the queue is too long. */
  readonly ok: boolean;
}

export const HEADER_BYTES = 64;
/** The time of a disk access, apart from its bytes. */
export const ACCESS_TIME: Micros = 200;
/** Requests are refused while the queue is longer. */
const BACKLOG_MAX: Micros = 30 * SECOND;

/** A request's use of its server, before faults are applied. Times are in microseconds. */
interface Work {
  readonly disk: number;
  /** The further time for which a slow network interface holds up a healthy disk. */
  readonly link: number;
  /** The share of both that it would take without transfers. */
  readonly ownShare: number;
}

interface Job extends Work {
  readonly request: DataRequest;
  readonly queuedAt: Micros;
}

const timeOf = ({ disk, link }: Work, { factor, stall }: DiskFaults): Micros =>
  Math.round(Math.max(disk * factor, disk + link) + stall);

/** Takes the server's pipes for so many bytes. */
function occupy(state: BlockState, server: number, bytes: number): Work {
  const { disk: faults, pipes } = state.servers[server];
  let ofDisk = 0;
  let longest = 0;
  let longestAlone = 0;
  for (const pipe of state.pipesOf(server)) {
    // The pipe of a machine that has just started follows it later in this instant.
    const alone = pipe.bandwidth > 0 ? (bytes / pipe.bandwidth) * SECOND : 0;
    const healthy = pipe === pipes.link ? alone : alone / faults.factor;
    const shared = healthy * state.hardware.transfers.occupy(pipe, alone);
    if (pipe !== pipes.link) ofDisk = Math.max(ofDisk, shared);
    longest = Math.max(longest, shared);
    longestAlone = Math.max(longestAlone, healthy);
  }
  const ownShare = (ACCESS_TIME + longestAlone) / (ACCESS_TIME + longest);
  return { disk: ACCESS_TIME + ofDisk, link: longest - ofDisk, ownShare };
}

/** What a data server has done in all its incarnations. Times are in microseconds. */
export interface DataServerTotals {
  /** Those that it has refused count too. */
  requests: number;
  /** For how long requests have used its disk, apart from the share of transfers, and for how long they have waited for it. */
  busy: number;
  waited: number;
}

export class DataServerProcess implements Process {
  private readonly environment: Environment;
  private readonly server: number;
  private readonly blocks: () => BlockLayer;
  private readonly totals: DataServerTotals;
  /** The first one is being served. */
  private readonly queue: Job[] = [];
  /** When the first one ends, and the faults of the disk that this time assumes. */
  private dueAt: Micros = 0;
  private faults = NO_DISK_FAULTS;
  /** The service times of the queue together, on a healthy disk. */
  backlog: Micros = 0;
  private countedUntil: Micros = 0;

  constructor(environment: Environment, server: number, blocks: () => BlockLayer, totals: DataServerTotals) {
    this.totals = totals;
    this.environment = environment;
    this.server = server;
    this.blocks = blocks;
  }

  receive(_from: ProcessId, message: Message): void {
    const request = message as DataRequest;
    const { state } = this.blocks();
    this.totals.requests++;
    const isFull = request.kind === 'files/write' && state.servers[this.server].disk.full;
    if (isFull || this.isOverloaded()) {
      this.reply(request, false);
      return;
    }
    // The data flows on while it is written here.
    const [next, ...downstream] = request.downstream;
    const forwarded: DataRequest = { ...request, downstream };
    if (next !== undefined) this.environment.send(next, forwarded, HEADER_BYTES + request.bytes);
    const job = { ...occupy(state, this.server, request.bytes), request, queuedAt: this.environment.now() };
    this.count();
    this.backlog += timeOf(job, NO_DISK_FAULTS);
    if (this.queue.push(job) === 1) this.serve(1);
  }

  timeout(_timer: TimerId): void {
    this.count();
    const job = this.queue.shift() as Job;
    const { request } = job;
    this.backlog -= timeOf(job, NO_DISK_FAULTS);
    this.reply(request, request.kind === 'files/write' || this.blocks().verify(request.block, this.server));
    if (this.queue.length > 0) this.serve(1);
  }

  /** The rest of the request in service goes on at the disk's new speed. */
  diskChanged(): void {
    const left = this.dueAt - this.environment.now();
    if (this.queue.length > 0 && left > 0) this.serve(left / timeOf(this.queue[0], this.faults));
  }

  /** Sets the timer for this share of the first request. */
  private serve(share: number): void {
    this.faults = this.blocks().state.servers[this.server].disk;
    const takes = Math.round(share * timeOf(this.queue[0], this.faults));
    this.dueAt = this.environment.now() + takes;
    this.environment.setTimer(0, takes);
  }

  /** A slow disk may recover at any moment, so it counts only by the wait that it has already caused. */
  private isOverloaded(): boolean {
    const [first] = this.queue;
    if (first === undefined) return false;
    const isSlowed = timeOf(first, this.faults) > timeOf(first, NO_DISK_FAULTS);
    return this.backlog > BACKLOG_MAX || (isSlowed && this.environment.now() - first.queuedAt > BACKLOG_MAX);
  }

  /** Brings the totals up to now. */
  count(): void {
    const { queue, totals } = this;
    const now = this.environment.now();
    const elapsed = now - this.countedUntil;
    this.countedUntil = now;
    if (queue.length === 0) return;
    totals.busy += elapsed * queue[0].ownShare;
    totals.waited += elapsed * (queue.length - 1);
  }

  start(): void {}
  synced(): void {}
  storageFailed(): void {}

  private reply({ kind, id, client, bytes }: DataRequest, ok: boolean): void {
    const reply: DataReply = { kind: 'files/reply', id, ok };
    this.environment.send(client, reply, HEADER_BYTES + (ok && kind === 'files/read' ? bytes : 0));
  }
}

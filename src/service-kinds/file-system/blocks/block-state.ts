/** The state that the parts of the block layer share: the data servers, the block map and the condition of each block. */

import type { BlockLayout, BlockPlacer } from '../../../algorithms/block-placement/block-placement.ts';
import { blockPlacements } from '../../../algorithms/block-placement/registry.ts';
import { blame } from '../../../core/blame.ts';
import { type RandomStream, randomStream } from '../../../core/random/random-stream.ts';
import type { Micros } from '../../../core/time.ts';
import { type DiskFaults, NO_DISK_FAULTS } from '../../../engine/cluster/disk/disk-faults.ts';
import { Pipe } from '../../../engine/cluster/transfers/pipe.ts';
import { type Kernel, PRIORITY } from '../../../engine/kernel/kernel.ts';
import type { EventHandle } from '../../../engine/kernel/queue/event-queue.ts';
import { hostedEnvironment } from '../../../engine/service-runtime/hosted-environment.ts';
import { type FileSystemSpec, fragmentSize } from '../file-system.ts';
import type { BlockHardware } from './block-hardware.ts';
import { BlockMap, NO_SERVER } from './block-map.ts';

export class DataServer {
  hasJoined = true;
  /** It runs, and can exchange heartbeats with the metadata leader. */
  isReachable = true;
  /** What the metadata leader concludes from its heartbeats. */
  status: 'live' | 'stale' | 'dead' = 'live';
  /** When it will be declared dead, while it is silent. */
  deadAt: Micros = Number.NEGATIVE_INFINITY;
  silenceTimer: EventHandle | undefined;
  /** Its disk was replaced, which its next block report will tell. */
  isWiped = false;
  disk: DiskFaults = NO_DISK_FAULTS;
  /** The disk of its blocks and its network interface, which copies, clients and backups share. */
  readonly pipes: { readonly disk: Pipe; readonly link: Pipe };
  /** The copies that it takes part in, in units of which a whole copy has `needed`. */
  copyLoad = 0;
  /** The fragments that are being copied to it, and moved away from it. */
  incoming = 0;
  outgoing = 0;

  constructor({ diskBandwidth, linkBandwidth }: FileSystemSpec['server']) {
    this.pipes = { disk: new Pipe(diskBandwidth), link: new Pipe(linkBandwidth) };
  }
}

/** The conditions of a block, from good to bad. */
export const [COMPLETE, UNDER_REPLICATED, UNREADABLE, LOST] = [0, 1, 2, 3];

export class BlockState {
  readonly spec: FileSystemSpec;
  readonly servers: readonly DataServer[];
  readonly map: BlockMap;
  readonly placer: BlockPlacer;
  readonly random: RandomStream;
  readonly hardware: BlockHardware;
  /** The event queue of the transfers, see `block-layer.ts`. */
  readonly clock: Kernel;
  /** By block. */
  readonly conditions: Uint8Array;
  /** The number of blocks in each condition. */
  readonly counts = [0, 0, 0, 0];
  /** The times of the scheduled actions. */
  private readonly scheduled = new Map<EventHandle, Micros>();
  private readonly runAction: number;

  /** `afterEvent` is called after each scheduled action. `kernel` measures the placement's metrics. RangeError for an unknown placement. */
  constructor(
    spec: FileSystemSpec,
    places: BlockLayout['servers'],
    seed: number,
    hardware: BlockHardware,
    afterEvent: () => void,
    kernel?: Kernel,
  ) {
    const { name, blocks, width, placement } = spec;
    const policy = blockPlacements.get(placement.name);
    if (policy === undefined) throw new RangeError(`unknown block placement ${placement.name}`);
    this.spec = spec;
    this.hardware = hardware;
    this.servers = places.map(() => new DataServer(spec.server));
    this.map = new BlockMap(blocks, width, places.length, Math.floor(spec.server.capacity / fragmentSize(spec)));
    this.random = randomStream(seed, `files/${name}/placement`);
    this.conditions = new Uint8Array(blocks);
    this.counts[COMPLETE] = blocks;
    this.clock = hardware.transfers.clock;
    const environment = hostedEnvironment(kernel ?? this.clock, name, policy, this.random);
    this.placer = policy.create({ ...environment, servers: places, width }, placement.options);
    const run = (_a: number, _b: number, action: unknown): void => {
      (action as () => void)();
      afterEvent();
    };
    this.runAction = this.clock.register(run, { name: 'blocks', routine: true });
  }

  at(time: Micros, action: () => void): EventHandle {
    const handle = this.clock.at(time, PRIORITY.machine, this.runAction, 0, 0, () => {
      this.scheduled.delete(handle);
      action();
    });
    this.scheduled.set(handle, time);
    return handle;
  }

  cancel(handle: EventHandle): void {
    this.scheduled.delete(handle);
    this.clock.cancelScheduled(handle);
  }

  /** The time of the next scheduled action. The clock has the events of copies and of other services too. */
  nextScheduled(): Micros {
    let next = Number.POSITIVE_INFINITY;
    for (const time of this.scheduled.values()) next = Math.min(next, time);
    return next;
  }

  /** Whether the server can take one more fragment. */
  hasRoom(server: number): boolean {
    const { hasJoined, disk } = this.servers[server];
    return hasJoined && !disk.full && this.map.room[server] > 0;
  }

  /** The fragments that the server will hold once its copies have ended. */
  held(server: number): number {
    const { incoming, outgoing } = this.servers[server];
    return this.map.slots[server].length + incoming - outgoing;
  }

  /** See `BlockPlacer.misplacement`. */
  misplacement(holders: readonly number[]): number {
    return this.placer.misplacement?.(holders) ?? 0;
  }

  /** The pipes that the bytes of a block pass within a server. An interface that is faster than the disk never limits them. */
  pipesOf(server: number): Pipe[] {
    const { disk, link } = this.servers[server].pipes;
    const ofMachine = this.hardware.disk(server);
    const pipes = link.bandwidth < this.spec.server.diskBandwidth ? [disk, link] : [disk];
    if (ofMachine !== undefined) pipes.push(ofMachine);
    return pipes;
  }

  /** One more server for a block on `holders`. RangeError if the placement policy breaks its contract. */
  choose(holders: readonly number[], accepts: (server: number) => boolean, random = this.random): number | undefined {
    const isEligible = (server: number): boolean =>
      !holders.includes(server) && this.hasRoom(server) && accepts(server);
    const server = this.placer.choose(holders, isEligible, random);
    if (server === undefined || (this.servers[server] !== undefined && isEligible(server))) return server;
    throw blame(
      this.spec.placement.name,
      new RangeError(`the block placement ${this.spec.placement.name} chose the ineligible server ${server}`),
    );
  }

  /** The servers for a new block: `width` of them, or as many as there are. */
  chooseAll(accepts: (server: number) => boolean, random = this.random): number[] {
    const holders: number[] = [];
    while (holders.length < this.spec.width) {
      const server = this.choose(holders, accepts, random);
      if (server === undefined) break;
      holders.push(server);
    }
    return holders;
  }

  /** Whether the metadata leader counts on the fragment in this slot. */
  isCounted(slot: number): boolean {
    const server = this.map.holders[slot];
    return server !== NO_SERVER && this.servers[server].status !== 'dead';
  }

  /** The condition that the block's fragments give it, whatever the metadata leader knows. */
  assess(block: number): number {
    const { width, needed } = this.spec;
    const { holders, damaged } = this.map;
    let intact = 0;
    let available = 0;
    for (let slot = block * width, end = slot + width; slot < end; slot++) {
      if (holders[slot] === NO_SERVER || damaged[slot] === 1) continue;
      intact++;
      if (this.servers[holders[slot]].isReachable) available++;
    }
    if (intact < needed) return LOST;
    return available < needed ? UNREADABLE : available < width ? UNDER_REPLICATED : COMPLETE;
  }

  setCondition(block: number, condition: number): void {
    this.counts[this.conditions[block]]--;
    this.counts[condition]++;
    this.conditions[block] = condition;
  }
}

/**
 * The blocks of a file system as the metadata leader manages them: heartbeats, block reports, scrubbing, repair and rebalancing.
 *
 * None of this sends messages. It runs on the event queue of the cluster's transfers, in simulated time, which is brought up to date before
 * anything reads or changes the state. The results do not depend on when that happens, so a repair of days goes on while the rest of
 * the cluster is skipped. A heartbeat is not an event either: the time of the last one is computed when a server falls silent.
 */
import type { BlockLayout } from '../../../algorithms/block-placement/block-placement.ts';
import { type RandomStream, randomInteger, randomStream } from '../../../core/random/random-stream.ts';
import type { Micros } from '../../../core/time.ts';
import type { DiskFaults } from '../../../engine/cluster/disk/disk-faults.ts';
import type { Kernel } from '../../../engine/kernel/kernel.ts';
import type { FileSystemSpec } from '../file-system.ts';
import { type BlockHardware, bareHardware } from './block-hardware.ts';
import { BlockState, COMPLETE, LOST, UNREADABLE } from './block-state.ts';
import { BlockCopies, type CopyPlan } from './copies.ts';
import { MisplacedBlocks } from './misplaced-blocks.ts';
import { Rebalancer } from './rebalancer.ts';
import { RepairQueue } from './repair-queue.ts';

export class BlockLayer {
  readonly state: BlockState;
  readonly copies: BlockCopies;
  /** Called after every change, with `state.clock.now` as its time. */
  readonly listeners: (() => void)[] = [];
  blocksLost = 0;
  /** The rotten fragments that a scan, a read or a copy has found. */
  corruptionsFound = 0;
  /** The servers that are silent and not stale yet, so that clients still try them. */
  readonly suspects = new Set<number>();
  /** The servers whose disks are slower than usual. */
  readonly slowed = new Set<number>();
  /** The reachable servers that can take writes, and those whose disks are full. */
  writable = 0;
  full = 0;
  /** Whether the metadata servers have a leader with a quorum. No copy starts without one. */
  hasLeader = true;
  /** Whether a new block takes the place of a lost one after `replaceLostAfter`. Otherwise it stays lost until `restore`. */
  replacesLost = true;

  private readonly queue: RepairQueue;
  private readonly misplaced: MisplacedBlocks;
  private readonly rebalancer: Rebalancer;
  private readonly phases: readonly number[];
  private readonly rotRandom: RandomStream;
  /** By slot: when the scanner finds the fragment rotten. */
  private readonly scans = new Map<number, Micros>();
  /** Lost blocks that are due to be replaced, and wait for enough servers. */
  private readonly unplaced: number[] = [];
  /** `BlockMap.roomChanges` when `writable` was counted. */
  private countedAt = 0;

  /** `places`: of `spec.nodes`. Every server is reachable at first. */
  constructor(
    spec: FileSystemSpec,
    places: BlockLayout['servers'],
    seed: number,
    hardware: BlockHardware = bareHardware(),
    kernel?: Kernel,
  ) {
    const state = new BlockState(spec, places, seed, hardware, () => this.changed(), kernel);
    const phases = randomStream(seed, `files/${spec.name}/heartbeats`);
    this.state = state;
    this.copies = new BlockCopies(state, (copy, isComplete) => this.copyEnded(copy, isComplete));
    this.queue = new RepairQueue(state, this.copies);
    this.rebalancer = new Rebalancer(state, this.copies);
    this.phases = places.map(() => randomInteger(phases, spec.heartbeat.every));
    this.rotRandom = randomStream(seed, `files/${spec.name}/rot`);
    const serverOf = new Map(spec.nodes.map((node, server) => [node, server]));
    for (const { at, nodes } of spec.joins) {
      const servers = nodes.map((node) => serverOf.get(node) as number);
      for (const server of servers) state.servers[server].hasJoined = false;
      state.at(at, () => this.join(servers));
    }
    this.misplaced = new MisplacedBlocks(state, this.copies);
    for (let block = 0; block < spec.blocks; block++) {
      const holders = state.chooseAll(() => true);
      this.store(block, holders);
      if (holders.length < spec.width) this.learn(block);
      else if (spec.rebalance && spec.joins.length > 0) this.misplaced.update(block);
    }
    this.countWritable();
  }

  /** The blocks that cannot be read now, lost ones included. */
  get unreadable(): number {
    return this.state.counts[UNREADABLE] + this.state.counts[LOST];
  }

  get incomplete(): number {
    return this.state.spec.blocks - this.state.counts[COMPLETE];
  }

  /** When something that clients notice may next change by itself. The end of the copies is an estimate that errs on the early side. */
  nextChange(): Micros {
    const { clock, counts } = this.state;
    const { count, repairTime } = this.copies;
    if (count === 0) return this.state.nextScheduled();
    if (counts[LOST] > 0 || this.suspects.size > 0) return clock.nextScheduled;
    const moves = Math.max(this.misplaced.remaining, this.rebalancer.remaining) / this.state.spec.needed;
    const copies = Math.min(this.queue.length + moves, this.roomForWrites());
    return Math.max(clock.nextScheduled, clock.now + Math.floor((copies * repairTime) / (2 * count)));
  }

  /** Roughly how long blocks will stay incomplete if nothing else fails: 0 if none is, Infinity if that needs a server back. */
  exposure(): Micros {
    const { clock, servers, spec } = this.state;
    if (this.incomplete === 0) return 0;
    if (this.writable < spec.width || !this.hasLeader || this.queue.hasParked) return Number.POSITIVE_INFINITY;
    let known = clock.now;
    for (const { deadAt } of servers) known = Math.max(known, deadAt);
    for (const time of this.scans.values()) known = Math.max(known, time);
    const parallel = this.copies.count || Math.min(this.copies.countMax, servers.length);
    return known - clock.now + Math.ceil(this.incomplete / parallel) * this.copies.repairTime;
  }

  /** Applies the changes of one instant together. */
  update(hasLeader: boolean, reachability: Iterable<readonly [server: number, isReachable: boolean]>): void {
    const { servers, map } = this.state;
    const changed = [...reachability].filter(([server, isReachable]) => servers[server].isReachable !== isReachable);
    if (changed.length === 0 && hasLeader === this.hasLeader) return;
    this.hasLeader = hasLeader;
    for (const [server, isReachable] of changed) servers[server].isReachable = isReachable;
    for (const [server, isReachable] of changed) {
      if (isReachable) this.returned(server);
      else this.fellSilent(server);
      for (const slot of [...map.slots[server]]) this.reassess(map.blockOf(slot));
    }
    this.serversChanged();
    this.changed();
  }

  /** The server's disk is gone. */
  wipe(server: number): void {
    const { map, servers } = this.state;
    servers[server].isWiped = true;
    this.copies.abortOn(server);
    for (const slot of [...map.slots[server]]) {
      this.scans.delete(slot);
      map.damaged[slot] = 1;
      this.reassess(map.blockOf(slot));
    }
    // A server that is still reachable has restarted within this instant, or is about to go down.
    if (servers[server].isReachable) {
      this.state.at(this.state.clock.now + 1, () => servers[server].isReachable && this.returned(server));
    }
    this.changed();
  }

  /** A random fragment on the server rots. The scanner reaches it at a random time within its period. */
  rot(server: number): void {
    const { map, clock, spec } = this.state;
    const slots = map.slots[server];
    const slot = slots[randomInteger(this.rotRandom, slots.length)];
    if (slot === undefined || map.damaged[slot] === 1) return;
    map.damaged[slot] = 1;
    this.scanAt(clock.now + Math.ceil(this.rotRandom() * spec.scrub), slot, server);
    this.reassess(map.blockOf(slot));
    this.changed();
  }

  /** The namespace is gone, so no block can be found any more. */
  loseAll(): void {
    const { conditions } = this.state;
    for (let block = 0; block < conditions.length; block++) if (conditions[block] !== LOST) this.lose(block);
    this.changed();
  }

  /** Lost blocks are written again, as soon as enough servers take them. */
  restore(blocks: readonly number[]): void {
    this.replace(blocks);
    this.changed();
  }

  setDisk(server: number, disk: DiskFaults): void {
    const { servers, hardware, spec } = this.state;
    servers[server].disk = disk;
    if (disk.factor > 1 || disk.stall > 0) this.slowed.add(server);
    else this.slowed.delete(server);
    if (disk.full) this.copies.abortOn(server);
    hardware.transfers.setBandwidth(servers[server].pipes.disk, spec.server.diskBandwidth / disk.factor);
    this.serversChanged();
    this.changed();
  }

  linksChanged(): void {
    this.copies.reroute();
    this.misplaced.linksChanged();
    this.serversChanged();
    this.changed();
  }

  /** Whether every block that is not lost can be read without these servers. */
  isReadableWithout(excluded: ReadonlySet<number>): boolean {
    const { map, servers, spec, counts } = this.state;
    const isUsable = (server: number): boolean => servers[server].isReachable && !excluded.has(server);
    const isReadable = (slot: number): boolean =>
      map.holdersOf(map.blockOf(slot)).filter(isUsable).length >= spec.needed;
    return counts[UNREADABLE] === 0 && [...excluded].every((server) => map.slots[server].every(isReadable));
  }

  /** A read of the block from the server. Returns whether the fragment is there and passes its checksum; a rotten one is reported. */
  verify(block: number, server: number): boolean {
    const slot = this.state.map.slotOn(block, server);
    if (slot === undefined) return false;
    if (!this.discardIfDamaged(slot)) return true;
    this.changed();
    return false;
  }

  private changed(): void {
    if (this.hasLeader) {
      this.queue.dispatch();
      if (this.queue.length === 0) this.misplaced.dispatch();
      if (this.queue.length + this.misplaced.remaining === 0) this.rebalancer.dispatch();
    }
    if (this.state.map.roomChanges !== this.countedAt) this.countWritable();
    for (const listener of this.listeners) listener();
  }

  /** The fewest further fragments that leave too few servers with room for a write; Infinity if that is so already. */
  private roomForWrites(): number {
    const { state } = this;
    if (this.writable < state.spec.needed) return Number.POSITIVE_INFINITY;
    const rooms = state.map.room.filter((_, server) => state.servers[server].isReachable && state.hasRoom(server));
    const filled = rooms.sort().subarray(0, rooms.length - state.spec.needed + 1);
    return filled.reduce((sum, room) => sum + room, 0);
  }

  private countWritable(): void {
    const { state } = this;
    this.writable = 0;
    this.full = 0;
    this.countedAt = state.map.roomChanges;
    for (let server = 0; server < state.servers.length; server++) {
      if (!state.servers[server].hasJoined || !state.servers[server].isReachable) continue;
      if (state.hasRoom(server)) this.writable++;
      else this.full++;
    }
  }

  private serversChanged(): void {
    this.countWritable();
    this.misplaced.serversChanged();
    this.rebalancer.serversChanged();
    this.queue.retryParked();
    this.replace(this.unplaced.splice(0));
  }

  private join(joining: readonly number[]): void {
    for (const server of joining) {
      this.state.servers[server].hasJoined = true;
      if (this.state.spec.rebalance) this.rebalancer.fill(server);
    }
    this.serversChanged();
  }

  private fellSilent(index: number): void {
    const { state } = this;
    const { every, staleAfter, deadAfter } = state.spec.heartbeat;
    const server = state.servers[index];
    const lastHeartbeat = Math.floor((state.clock.now - this.phases[index]) / every) * every + this.phases[index];
    this.copies.abortOn(index);
    if (server.hasJoined) this.suspects.add(index);
    server.deadAt = lastHeartbeat + deadAfter;
    server.silenceTimer = state.at(lastHeartbeat + Math.min(staleAfter, deadAfter), () => {
      this.suspects.delete(index);
      server.status = 'stale';
      server.silenceTimer = state.at(server.deadAt, () => {
        server.silenceTimer = undefined;
        server.status = 'dead';
        for (const slot of state.map.slots[index]) this.queue.update(state.map.blockOf(slot));
        this.rebalancer.serversChanged();
      });
    });
  }

  /** The server registers again and sends a block report. */
  private returned(index: number): void {
    const { map, servers, spec } = this.state;
    const server = servers[index];
    const needsReport = server.status === 'dead' || server.isWiped;
    if (server.silenceTimer !== undefined) this.state.cancel(server.silenceTimer);
    this.suspects.delete(index);
    server.silenceTimer = undefined;
    server.status = 'live';
    server.deadAt = Number.NEGATIVE_INFINITY;
    if (!needsReport) return;
    for (const slot of [...map.slots[index]]) {
      if (server.isWiped && map.damaged[slot] === 1) map.clear(slot);
      this.queue.update(map.blockOf(slot));
    }
    server.isWiped = false;
    if (spec.rebalance) this.rebalancer.fill(index);
  }

  private scanAt(time: Micros, slot: number, server: number): void {
    const { state } = this;
    this.scans.set(slot, time);
    state.at(time, () => {
      if (this.scans.get(slot) !== time) return;
      this.scans.delete(slot);
      if (state.map.holders[slot] !== server || state.map.damaged[slot] === 0) return;
      if (state.servers[server].isReachable) this.discardIfDamaged(slot);
      else this.scanAt(time + state.spec.scrub, slot, server);
    });
  }

  private discardIfDamaged(slot: number): boolean {
    const { map } = this.state;
    if (map.damaged[slot] === 0) return false;
    if (!this.state.servers[map.holders[slot]].isWiped) this.corruptionsFound++;
    this.scans.delete(slot);
    map.clear(slot);
    this.queue.update(map.blockOf(slot));
    return true;
  }

  private copyEnded({ slot, sources, target }: CopyPlan, isComplete: boolean): void {
    const { map } = this.state;
    const block = map.blockOf(slot);
    if (isComplete) {
      const read = sources.flatMap((source) => map.slotOn(block, source) ?? []);
      const rotten = read.filter((each) => this.discardIfDamaged(each));
      if (rotten.length === 0 && read.length === sources.length) map.place(slot, target);
    }
    this.learn(block);
    this.misplaced.update(block);
    // A copy that breaks off does so within another change.
    if (isComplete) this.changed();
  }

  private learn(block: number): void {
    this.reassess(block);
    this.queue.update(block);
  }

  private reassess(block: number): void {
    const { state } = this;
    if (state.conditions[block] === LOST) return;
    const condition = state.assess(block);
    if (condition === LOST) this.lose(block);
    else state.setCondition(block, condition);
  }

  private lose(block: number): void {
    const { state } = this;
    const { width, replaceLostAfter } = state.spec;
    state.setCondition(block, LOST);
    this.blocksLost++;
    this.copies.abortOf(block);
    for (let slot = block * width; slot < (block + 1) * width; slot++) state.map.clear(slot);
    this.queue.update(block);
    if (this.replacesLost) state.at(state.clock.now + Math.max(1, replaceLostAfter), () => this.replace([block]));
  }

  /** New blocks take the places of lost ones, so that the amount of data stays the same. */
  private replace(blocks: readonly number[]): void {
    const { state } = this;
    const { width } = state.spec;
    for (const block of blocks) {
      const holders = this.writable < width ? [] : state.chooseAll((server) => state.servers[server].isReachable);
      if (holders.length < width) this.unplaced.push(block);
      else {
        this.store(block, holders);
        state.setCondition(block, COMPLETE);
        this.misplaced.update(block);
      }
    }
  }

  private store(block: number, holders: readonly number[]): void {
    const { map } = this.state;
    for (let i = 0; i < holders.length; i++) map.place(block * map.width + i, holders[i]);
  }
}

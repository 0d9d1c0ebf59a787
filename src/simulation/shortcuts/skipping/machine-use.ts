/**
 * Extrapolates the CPU utilization and queue lengths of machines in skipped time from the simulated time in the same
 * steady state.
 */

import { getOrCreate } from '../../../core/get-or-create.ts';
import type { Micros } from '../../../core/time.ts';
import type { Cluster, NodeStatistics } from '../../../engine/cluster/cluster.ts';
import type { Kernel } from '../../../engine/kernel/kernel.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';

export interface SkippedUse extends NodeStatistics {
  /** See `diskBusyTime`, `diskOccupiedTime` and `threadTime` of `Cluster`. */
  readonly diskBusy: number;
  readonly diskOccupied: number;
  readonly thread: number;
}

export interface MachineUse {
  /**
   * The cluster is idle in this state; `still`: it has been ever since the last time that it was found so. If connections were opened
   * meanwhile, that time counts without its handshakes. It has the requests that opened them, so a sample without it would be too idle.
   */
  found(state: string, still: boolean, hasOpened: boolean): void;
  /** The time between two requests was skipped, where there are only keep-alives; `simulateQuiet` makes some more of them. */
  idleSkipped(length: Micros, state: string, simulateQuiet: () => void): void;
  /** Time with requests was skipped in this state. */
  fastForwarded(length: Micros, state: string): void;
  /** All that one of the `nodes` would have done in skipped time. */
  skipped(node: NodeId): SkippedUse;
}

const COUNTERS = ['busy', 'available', 'queueIntegral', 'observed', 'diskBusy', 'diskOccupied', 'thread'] as const;

/** Sums over some time: `COUNTERS` of every node, side by side. */
interface Use {
  time: Micros;
  readonly counters: Float64Array;
}

/** `nodes`: those whose use is reported. `busyOffsets`: see `Channels`. */
export function createMachineUse(
  kernel: Kernel,
  cluster: Cluster,
  nodes: readonly NodeId[],
  busyOffsets?: ArrayLike<number>,
): MachineUse {
  const positions = new Map(nodes.map((node, position) => [node, position]));
  const newUse = (): Use => ({ time: 0, counters: new Float64Array(nodes.length * COUNTERS.length) });
  const states = new Map<string, Use>();
  const skipped = newUse();
  /** While there were no requests, by state. */
  const quiet = new Map<string, Use>();
  let last = { all: newUse(), withoutHandshakes: newUse() };

  /** All that was done by now, skipped time included. */
  const present = (): Use => {
    const use: Use = { time: kernel.now, counters: skipped.counters.slice() };
    for (const [node, position] of positions) {
      const { busy, available, queueIntegral, observed } = cluster.statistics(node);
      const { counters } = use;
      let at = position * COUNTERS.length;
      counters[at++] += busy;
      counters[at++] += available;
      counters[at++] += queueIntegral;
      counters[at++] += observed;
      counters[at++] += cluster.diskBusyTime(node);
      counters[at++] += cluster.diskOccupiedTime(node);
      counters[at] += cluster.threadTime(node);
    }
    return use;
  };
  /**
   * A sample of keep-alives needs this too. Connections age in an idle skip and are replaced right after it. Neither those
   * handshakes nor the earlier work that their CPU jobs take along may be extrapolated.
   */
  const presentWithoutHandshakes = (): Use => {
    const use = present();
    for (const [node, position] of positions)
      use.counters[position * COUNTERS.length + COUNTERS.indexOf('busy')] += busyOffsets?.[node] ?? 0;
    return use;
  };
  const look = (): typeof last => {
    const all = present();
    return { all, withoutHandshakes: busyOffsets === undefined ? all : presentWithoutHandshakes() };
  };
  /** What was done between two looks. */
  const addBetween = (sum: Use, before: Use, after: Use): void => {
    sum.time += after.time - before.time;
    for (let i = 0; i < sum.counters.length; i++) sum.counters[i] += after.counters[i] - before.counters[i];
  };
  const extrapolate = (length: Micros, { time, counters }: Use): void => {
    if (time === 0) return;
    for (const [node, position] of positions) {
      // A replica that has left its store is switched off a little later, so the sample may include time in which it was on.
      const isOff = cluster.isSwitchedOff(node);
      COUNTERS.forEach((counter, i) => {
        const at = position * COUNTERS.length + i;
        // A handshake is subtracted when it begins, so a short sample can be negative.
        if (!isOff || counter === 'observed') skipped.counters[at] += (Math.max(0, counters[at]) / time) * length;
      });
    }
  };
  return {
    found(state, still, hasOpened) {
      const now = look();
      const part = hasOpened ? ('withoutHandshakes' as const) : ('all' as const);
      if (still) addBetween(getOrCreate(states, state, newUse), last[part], now[part]);
      last = now;
    },
    idleSkipped(length, state, simulateQuiet) {
      const use = getOrCreate(quiet, state, newUse);
      const before = presentWithoutHandshakes();
      simulateQuiet();
      addBetween(use, before, presentWithoutHandshakes());
      extrapolate(length, use);
    },
    fastForwarded(length, state) {
      extrapolate(length, getOrCreate(states, state, newUse));
      last = look();
    },
    skipped(node) {
      const at = (positions.get(node) as number) * COUNTERS.length;
      const { counters } = skipped;
      return {
        busy: counters[at],
        available: counters[at + 1],
        queueIntegral: counters[at + 2],
        observed: counters[at + 3],
        diskBusy: counters[at + 4],
        diskOccupied: counters[at + 5],
        thread: counters[at + 6],
      };
    },
  };
}

/**
 * What machines would have done in skipped calendar, for shares of busy cores and lengths of queues: as much as they do in
 * the same steady state while it is simulated.
 */
import type { Cluster, NodeStatistics } from '../../cluster/cluster.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { Micros } from '../../core/time.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { NodeId } from '../../kernel/observation.ts';

export interface MachineUse {
  /** The cluster is at rest in this state; `still`: it has been ever since the last time that it was found so. */
  found(state: string, still: boolean): void;
  /** Calendar between two requests was skipped, where there are only keep-alives; `simulateQuiet` makes some more of them. */
  hushed(length: Micros, state: string, simulateQuiet: () => void): void;
  /** Calendar with requests was skipped in this state. */
  leapt(length: Micros, state: string): void;
  /** All that `node` would have done in skipped calendar. */
  skipped(node: NodeId): NodeStatistics;
}

const FIGURES = ['busy', 'available', 'queueIntegral', 'observed'] as const;

/** Sums over some time: `FIGURES` of every node, side by side. */
interface Use {
  time: Micros;
  readonly figures: Float64Array;
}

export function createMachineUse(kernel: Kernel, cluster: Cluster, nodes: number): MachineUse {
  const newUse = (): Use => ({ time: 0, figures: new Float64Array(nodes * FIGURES.length) });
  const states = new Map<string, Use>();
  const skipped = newUse();
  /** While there were no requests, by state. */
  const quiet = new Map<string, Use>();
  let last = newUse();

  /** All that was done by now, skipped calendar included. */
  const present = (): Use => {
    const use: Use = { time: kernel.now, figures: Float64Array.from(skipped.figures) };
    for (let node = 0; node < nodes; node++) {
      const statistics = cluster.statistics(node);
      FIGURES.forEach((figure, i) => {
        use.figures[node * FIGURES.length + i] += statistics[figure];
      });
    }
    return use;
  };
  /** What was done between two looks. */
  const addBetween = (sum: Use, before: Use, after: Use): void => {
    sum.time += after.time - before.time;
    for (let i = 0; i < sum.figures.length; i++) sum.figures[i] += after.figures[i] - before.figures[i];
  };
  const credit = (length: Micros, { time, figures }: Use): void => {
    if (time === 0) return;
    for (let i = 0; i < figures.length; i++) skipped.figures[i] += (figures[i] / time) * length;
  };
  return {
    found(state, still) {
      const now = present();
      if (still) addBetween(getOrCreate(states, state, newUse), last, now);
      last = now;
    },
    hushed(length, state, simulateQuiet) {
      const use = getOrCreate(quiet, state, newUse);
      const before = present();
      simulateQuiet();
      addBetween(use, before, present());
      credit(length, use);
    },
    leapt(length, state) {
      credit(length, getOrCreate(states, state, newUse));
      last = present();
    },
    skipped(node) {
      const at = node * FIGURES.length;
      const [busy, available, queueIntegral, observed] = skipped.figures.subarray(at, at + FIGURES.length);
      return { busy, available, queueIntegral, observed };
    },
  };
}

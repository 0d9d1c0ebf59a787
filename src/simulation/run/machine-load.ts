/** The CPU use and run queues of machines in the measured period, including its skipped time. */

import type { NodeStatistics } from '../../engine/cluster/cluster.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { RunFacts } from '../../engine/measure/observe-run.ts';
import type { NodeUse } from '../../engine/measure/observe-services.ts';
import { isMovable, kindOf } from '../../engine/service-runtime/registry.ts';
import type { Simulation } from '../build-simulation.ts';
import type { DriverShortcut } from './drivers/time-driver.ts';

export interface MachineLoadMeter {
  /** Call at the start of the measured period. */
  begin(): void;
  /** The load since `begin`, by service. */
  read(): RunFacts['load'];
}

const NO_USE: NodeStatistics = { busy: 0, available: 0, queueIntegral: 0, observed: 0 };

export function meterMachineLoad(
  { scenario, cluster, services }: Simulation,
  shortcut: DriverShortcut | undefined,
): MachineLoadMeter {
  let before: readonly NodeStatistics[] = [];
  const useOf = (node: NodeId): NodeUse => {
    const now = cluster.statistics(node);
    const then = before[node];
    const skipped = shortcut?.skippedUse?.(node) ?? NO_USE;
    const available = now.available - then.available + skipped.available;
    const span = now.observed - then.observed + skipped.observed;
    const all = span * scenario.topology.nodes[node].machine.cores;
    return {
      node,
      busyShare: available > 0 ? (now.busy - then.busy + skipped.busy) / available : 0,
      queueMean: span > 0 ? (now.queueIntegral - then.queueIntegral + skipped.queueIntegral) / span : 0,
      onShare: all > 0 ? available / all : 0,
    };
  };
  return {
    begin() {
      // Copies: if the first records lived long, V8 would allocate the millions that follow in its old generation.
      before = scenario.topology.nodes.map(({ id }) => ({ ...cluster.statistics(id) }));
    },
    read() {
      const loaded = [...services.values()].filter(({ spec }) => kindOf(spec).hasLoad);
      return Object.fromEntries(
        loaded.map(({ spec, view }) => {
          const uses = view.replicas().map(useOf);
          // Only the machines of movable services are switched on and off on purpose.
          return [spec.name, isMovable(spec) ? uses : uses.map((use) => ({ ...use, onShare: undefined }))];
        }),
      );
    },
  };
}

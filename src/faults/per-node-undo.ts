/**
 * Records the effects of one fault injection node by node, so that repairing a node ends the fault on that node only.
 * Each effect is undone once, by the repair or by the end of the fault, whichever comes first.
 */
import type { ClusterControl } from '../cluster/control.ts';
import { getOrCreate } from '../core/get-or-create.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { OutageHolds } from './overlapping-outages.ts';
import { createUndoSet, type UndoSet } from './undo-set.ts';

export interface PerNodeUndo {
  /** The cluster's controls, wrapped to record this injection's effects. */
  readonly cluster: ClusterControl;
  readonly holds: OutageHolds;
  /** Undoes the injection's effects on this node. Its effects on the network remain. */
  undoOn(node: NodeId): void;
}

export function createPerNodeUndo(cluster: ClusterControl, holds: OutageHolds): PerNodeUndo {
  const byNode = new Map<NodeId, UndoSet>();
  const noted = (node: NodeId, undo: () => void): (() => void) => getOrCreate(byNode, node, createUndoSet).add(undo);
  return {
    cluster: {
      topology: cluster.topology,
      isUp: (node) => cluster.isUp(node),
      isRunning: (node) => cluster.isRunning(node),
      crash: (node, options) => cluster.crash(node, options),
      kill: (node) => cluster.kill(node),
      stop: (node) => cluster.stop(node),
      restart: (node) => cluster.restart(node),
      pause: (node) => cluster.pause(node),
      resume: (node) => cluster.resume(node),
      slowCpu: (node, factor) => noted(node, cluster.slowCpu(node, factor)),
      faultDisk: (node, fault) => noted(node, cluster.faultDisk(node, fault)),
      rotDisk: (node, record) => cluster.rotDisk(node, record),
      wipeDisk: (node) => cluster.wipeDisk(node),
      driftClock: (node, ppm) => noted(node, cluster.driftClock(node, ppm)),
      rushClock: (node, by) => cluster.rushClock(node, by),
      jumpClock: (node, by) => cluster.jumpClock(node, by),
      impair: (impairment) => cluster.impair(impairment),
      resetConnections: (one, other) => cluster.resetConnections(one, other),
    },
    holds: {
      down: (node, way) => noted(node, holds.down(node, way)),
      pause: (node) => noted(node, holds.pause(node)),
      revive: holds.revive,
    },
    undoOn: (node) => byNode.get(node)?.undoAll(),
  };
}

/** Gives the stores of a simulation their backup jobs and their recovery from data faults. See docs/backups.md. */
import type { Cluster } from '../../cluster/cluster.ts';
import type { DataFault } from '../../cluster/data-damage.ts';
import { PRIORITY } from '../../kernel/kernel.ts';
import type { Trace } from '../../kernel/trace.ts';
import type { RunBackups } from '../../measure/backups/backup-metrics.ts';
import type { FaultSource } from '../../measure/causes/fault-sources.ts';
import { nodesOf } from '../registry.ts';
import type { RequestGate } from '../request-gate/request-gate.ts';
import type { Service } from '../service.ts';
import type { BackupSpec } from './backup-spec.ts';
import { DataRecovery, type RecoveryWorld } from './data-recovery.ts';
import { StoreBackups } from './store-backups.ts';

export interface BackupWorld extends RecoveryWorld {
  readonly cluster: Cluster;
  readonly trace: Trace;
}

export interface RecoverableStore {
  readonly service: Service;
  readonly gate: RequestGate;
  /** Undefined: the store has no backups. */
  readonly spec: BackupSpec | undefined;
}

export interface InstalledBackups {
  inject(fault: DataFault): void;
  beginsAgain(store: string): boolean;
  /** By store. To be called at the end of the run. */
  result(): Record<string, RunBackups>;
}

export function installBackups(world: BackupWorld, stores: readonly RecoverableStore[]): InstalledBackups {
  const recoveries = stores.map(({ service, gate, spec }) => ({
    spec: service.spec,
    disks: service.disks,
    isBackedUp: spec !== undefined,
    recovery: new DataRecovery(world, gate, spec && new StoreBackups(world, service, gate, spec)),
  }));
  const begunAgain = new Set<string>();
  let source: FaultSource = { kind: 'wipe', description: 'loss of disks' };
  if (stores.length > 0)
    world.trace.subscribe('fault', ({ phase, losesData, fault, name, description }) => {
      if (phase === 'start' && losesData) source = { kind: fault, description: name ?? description };
    });
  for (const { spec, disks, isBackedUp, recovery } of recoveries) {
    disks?.onLoss((lost) => {
      if (isBackedUp) begunAgain.add(spec.name);
      const restore: typeof lost.restore = (point) => {
        lost.restore(point);
        if (point !== undefined)
          world.trace.publish({ kind: 'data-restored', time: world.kernel.now, service: spec.name, point });
      };
      recovery.lose({ ...lost, restore }, source);
    }, isBackedUp);
  }
  if (stores.some(({ spec }) => spec !== undefined)) {
    world.cluster.watchControls((change) => {
      if (change.type !== 'wipe') return;
      for (const { spec, recovery } of recoveries) if (nodesOf(spec).includes(change.node)) recovery.diskWiped();
    });
    watchRoutes(world, () => {
      for (const { recovery } of recoveries) recovery.updateRoutes();
    });
  }
  return {
    inject(fault) {
      const named = recoveries.filter(({ spec }) => fault.services.includes(spec.name));
      const onNodes = recoveries.filter(({ spec }) => nodesOf(spec).some((node) => fault.nodes.includes(node)));
      for (const { recovery } of named.length > 0 ? named : onNodes) recovery.inject(fault);
    },
    beginsAgain: (store) => begunAgain.has(store),
    result: () => Object.fromEntries(recoveries.map(({ spec, recovery }) => [spec.name, recovery.result()])),
  };
}

/** A fault is published before it takes effect, so `update` is called in an event of its own at the same instant. */
function watchRoutes({ cluster, kernel, trace }: BackupWorld, update: () => void): void {
  let isDue = false;
  const look = kernel.register(
    () => {
      isDue = false;
      update();
    },
    { name: 'a change of the rate of backups', routine: true },
  );
  const changed = (): void => {
    if (!isDue) kernel.at(kernel.now, PRIORITY.measure, look);
    isDue = true;
  };
  trace.subscribe('node', changed);
  trace.subscribe('fault', changed);
  // A flapping link changes without an observation.
  cluster.watchControls(changed);
}

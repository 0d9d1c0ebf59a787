/** Tells services of faults that no observation announces. It is for services that model data which is not in a process's log. */
import type { NodeId } from '../kernel/observation.ts';
import type { ClusterControl, DiskFault } from './control.ts';

export type ControlChange =
  | { readonly type: 'wipe' | 'rot'; readonly node: NodeId }
  | { readonly type: 'disk'; readonly node: NodeId; readonly fault: DiskFault; readonly isActive: boolean }
  /** A partition has begun or ended. */
  | { readonly type: 'network' };

export interface ControlWatch {
  /** `listener` is called after each change. */
  watchControls(listener: (change: ControlChange) => void): void;
}

type Watched = Pick<ClusterControl, 'wipeDisk' | 'rotDisk' | 'faultDisk' | 'impair'>;

export function withControlWatch<Controls extends Watched>(controls: Controls): Controls & ControlWatch {
  const listeners: ((change: ControlChange) => void)[] = [];
  const tell = (change: ControlChange): void => {
    for (const listener of listeners) listener(change);
  };
  const lasting = (undo: () => void, begun: ControlChange, ended: ControlChange): (() => void) => {
    tell(begun);
    return () => {
      undo();
      tell(ended);
    };
  };
  const watched: Watched & ControlWatch = {
    watchControls: (listener) => listeners.push(listener),
    wipeDisk(node) {
      controls.wipeDisk(node);
      tell({ type: 'wipe', node });
    },
    rotDisk(node, record) {
      controls.rotDisk(node, record);
      tell({ type: 'rot', node });
    },
    faultDisk(node, fault) {
      const change = { type: 'disk', node, fault } as const;
      return lasting(controls.faultDisk(node, fault), { ...change, isActive: true }, { ...change, isActive: false });
    },
    impair(impairment) {
      const undo = controls.impair(impairment);
      return impairment.blocked === true ? lasting(undo, { type: 'network' }, { type: 'network' }) : undo;
    },
  };
  return { ...controls, ...watched };
}

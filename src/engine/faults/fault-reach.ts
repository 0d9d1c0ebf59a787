/** What the injections of one fault have reached during a run, so that a result can say if the fault touched nothing. It only observes. */
import type { LinkTouch } from '../cluster/link-touch.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { EffectSet, FaultEffects } from '../kernel/observations/fault-effects.ts';
import type { FaultKind } from './fault-kind.ts';

export class FaultReach implements LinkTouch {
  /** How often the fault was due, and how often its target then selected a machine. */
  attempts = 0;
  injections = 0;
  /** It has affected a message, a connection or another fault. */
  isTouched = false;
  readonly otherKinds = new Set<string>();
  spared = 0;
  /** The machines on which it has acted. Whether that matters depends on what runs there. */
  readonly machines = new Set<NodeId>();
  /** By machine: the injections that have not been found to lie within another fault's outage. */
  private readonly effective = new Map<NodeId, number>();

  actOn(node: NodeId): void {
    this.machines.add(node);
    this.effective.set(node, (this.effective.get(node) ?? 0) + 1);
  }

  /** The machine was down for the whole of one injection. */
  discount(node: NodeId): void {
    this.effective.set(node, (this.effective.get(node) ?? 0) - 1);
  }

  wasAlwaysDown(node: NodeId): boolean {
    return this.effective.get(node) === 0;
  }
}

/** These effects need running processes, and leave nothing behind when they end. */
export const NEEDS_PROCESSES: EffectSet = {
  processes: ['killed', 'stopped', 'paused'],
  cpu: ['slowed'],
  disk: ['slowed', 'full'],
  clock: ['offset'],
};

/** False for a fault of links alone, and for one that only starts or ends other faults. Unknown effects may be anything. */
export const actsOnMachines = (kind: FaultKind, effects: FaultEffects | undefined): boolean =>
  effects === undefined ? kind.reactive !== true : Object.keys(effects).some((part) => part !== 'links');

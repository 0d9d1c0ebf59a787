/** Faults of the data of a store as a whole. Replication copies such damage to every replica, so only a backup helps. */

import type { Parameters } from '../../core/parameters.ts';
import type { Micros } from '../../core/time.ts';
import type { FaultKind } from './fault-kind.ts';
import type { Target } from './target.ts';

/** Empty unless every part of the targets names a service. */
export function servicesNamedBy(targets: readonly Target[]): string[] {
  const parts = targets.flatMap((target) => (target.type === 'union' ? target.parts : target));
  const names = parts.flatMap((part) => {
    const scope = 'scope' in part ? part.scope : part;
    return scope !== undefined && 'service' in scope ? scope.service : [];
  });
  return names.length === parts.length ? names : [];
}

/** What the kinds of data faults have in common. */
export const DATA_FAULT = {
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: false,
  losesData: true,
  needsBackup: true,
  needs: 'disk',
} as const satisfies Partial<FaultKind>;

export const damageParameters = (detect: Micros): Parameters => ({
  share: { type: 'share', doc: 'the share of the store’s data that is damaged', default: 1, min: 0, max: 1 },
  detect: {
    type: 'random-duration',
    title: 'time to detection',
    doc: 'the time until an operator knows of the damage; the default is an assumption',
    default: { kind: 'constant', value: detect },
  },
});

/** Data is deleted or corrupted through the store's own interface, so all replicas have the damage. See docs/backups.md. */

import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import { DAY, MINUTE } from '../../../core/time.ts';
import { DATA_FAULT, damageParameters } from '../data-fault.ts';
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';

const damage =
  (isSilent: boolean): FaultKind['inject'] =>
  ({ parameters, random, affectData }) => {
    const detect = Math.max(0, Math.round(createDistribution(read.random(parameters, 'detect')).sample(random)));
    affectData?.({ type: 'damage', share: read.number(parameters, 'share'), isSilent, detect });
    return undefined;
  };

export const deleteData: FaultKind = {
  ...DATA_FAULT,
  name: 'delete-data',
  summary: 'an operator deletes data of a store; requests for that data fail until a backup is restored',
  example: '{delete-data: nodes of store, share: 20%, detect: 10min, at: 1d}',
  effects: { data: 'deleted' },
  parameters: damageParameters(10 * MINUTE),
  inject: damage(false),
  describe: ([nodes]) => `data deletion on ${nodes}`,
};

export const corruptData: FaultKind = {
  ...DATA_FAULT,
  name: 'corrupt-data',
  summary: 'a release silently corrupts data of a store; requests succeed, and later backups contain the damage',
  example: '{corrupt-data: nodes of store, detect: 6h, at: 1d}',
  effects: { data: 'corrupted' },
  parameters: damageParameters(DAY),
  inject: damage(true),
  describe: ([nodes]) => `silent data corruption on ${nodes}`,
};

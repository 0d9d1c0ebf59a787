/** The faults that forge, replay or alter messages stop after a number of them. */

import { ATTACK_COUNT } from '../../engine/faults/message-attack.ts';
import { childrenOf, nodeAt } from '../../scenario/yaml/paths.ts';
import type { LimitingDefault } from './limiting-default.ts';

export const SPARED_MESSAGES = 'spared messages';

export const attackCount: LimitingDefault = {
  name: 'count of attacked messages',
  counter: SPARED_MESSAGES,
  alternative: '1000000000',
  keys(kind, { written }) {
    const faults = written('faults');
    return (faults === undefined ? [] : childrenOf(faults))
      .filter(([, fault]) => nodeAt(fault, [kind]) !== undefined)
      .map(([segment]) => ({ path: `faults.${segment}.count`, value: String(ATTACK_COUNT.default) }));
  },
};

/**
 * Ends the active occurrences of another fault, whose schedule continues. Use it to end a fault that has no duration.
 */
import type { FaultKind } from '../fault-kind.ts';
import { read } from '../parameter-values.ts';

export const heal: FaultKind = {
  name: 'heal',
  knownAs: 'recover restore',
  summary: 'ends the active occurrences of a named fault, or of all faults',
  example: '{heal: split, at: 50s}',
  effects: {},
  targets: 'none',
  groups: { min: 0, max: 0 },
  subject: 'fault',
  lasting: false,
  audible: true,
  toldByEffect: true,
  parameters: {
    fault: { type: 'text', doc: 'the name of the fault to end, or `all`', swarm: ['all'] },
  },
  inject({ parameters, healNamed }) {
    const name = read.text(parameters, 'fault');
    healNamed(name === 'all' ? undefined : name);
    return undefined;
  },
  describe: (_groups, parameters) => `heal of ${read.text(parameters, 'fault')}`,
};

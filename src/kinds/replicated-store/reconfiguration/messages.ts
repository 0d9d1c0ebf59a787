/** The progress messages of a reconfiguration. */
import type { NodeId } from '../../../kernel/observation.ts';
import type { Step } from './next-step.ts';

/** `targets`: the nodes on which the store is to run. */
export function describeStep(step: Step, targets: readonly NodeId[], nameOf: (node: NodeId) => string): string {
  if (step.do === 'nothing') return 'what has left is switched off';
  if (step.do === 'replace') return `${targets.map(nameOf).join(', ')} get their votes together`;
  const { node = targets[0] } = step;
  return MESSAGES[step.do === 'wait' ? step.for : step.do](nameOf(node));
}

type Topic = Exclude<Step['do'], 'nothing' | 'replace' | 'wait'> | Extract<Step, { do: 'wait' }>['for'];

/** A starting replica is described as catching up, since that takes most of its time. */
const MESSAGES: Readonly<Record<Topic, (node: string) => string>> = {
  start: (node) => `${node} catches up`,
  'add-learner': (node) => `${node} catches up`,
  'catching-up': (node) => `${node} catches up`,
  'add-voter': (node) => `${node} gets its vote`,
  'hand-over': (node) => `${node} takes the lead`,
  remove: (node) => `${node} leaves`,
  stop: (node) => `${node} is switched off`,
  leader: () => 'waits for a leader',
  membership: () => 'waits until the last change of the membership has taken effect',
  machine: (node) => `waits for ${node}, which is down`,
  health: (node) => `waits for ${node}, without which the store would tolerate fewer failures than it is designed for`,
};

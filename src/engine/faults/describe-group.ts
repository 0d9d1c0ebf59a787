/** A group of a fault as a person would say it, with the machines that a role or a random choice came out as. */
import { listed } from '../../core/list-text.ts';
import type { NodePlan, Topology } from '../cluster/topology.ts';
import type { NodeId } from '../kernel/observation.ts';
import { formatScope, formatTarget } from './format-target.ts';
import { dependsOnRoles, type Target } from './target.ts';

const NAMED_MAX = 6;

const listNames = (names: readonly string[]): string =>
  names.length <= NAMED_MAX ? listed(names) : `${names.slice(0, NAMED_MAX - 1).join(', ')}, … (${names.length} nodes)`;

/** Whether the expression alone says which machines are meant. */
const isFixed = (target: Target): boolean => {
  switch (target.type) {
    case 'node':
    case 'place':
    case 'all':
    case 'rest':
    case 'replicas':
      return true;
    case 'union':
      return target.parts.every(isFixed);
    default:
      return false;
  }
};

/** A target before it has selected its machines: `a, b and c`, `the leader of db`, `a node of web`. */
export function describeTarget(target: Target): string {
  if (target.type === 'union') return listed(target.parts.map(describeTarget));
  if (target.type === 'replicas') return `the ${target.service} nodes`;
  if (target.type === 'leader') return `the ${formatTarget(target)}`;
  if (target.type !== 'each' && target.type !== 'random') return formatTarget(target);
  const count = target.type === 'each' ? 1 : target.count;
  return `${count > 1 ? `${count} ${target.level}s` : `a ${target.level}`}${formatScope(target.scope)}`;
}

/** A side of a partition, in a phrase. */
export const sideText = (group: string): string => (group === 'rest' ? 'the rest' : group);

/** The links that a fault of the network acts on. */
export const linksText = (groups: readonly string[]): string =>
  groups.length > 1 ? `between ${groups.map(sideText).join(' and ')}` : `on ${groups[0]}`;

/** Whether the descriptions of a target are in the plural. */
export function isPlural(target: Target | undefined): boolean {
  if (target?.type === 'union') return target.parts.length > 1 || isPlural(target.parts[0]);
  if (target?.type === 'random' || target?.type === 'followers') return target.count !== 1;
  return target?.type === 'all' || target?.type === 'replicas';
}

export function describeGroup(target: Target, machines: readonly NodeId[], topology: Topology): string {
  if (isFixed(target)) return describeTarget(target);
  const plans = machines
    .map((id) => topology.nodes.find((node) => node.id === id))
    .filter((node) => node !== undefined);
  if (target.type === 'random' && target.level !== 'node') {
    const { level } = target;
    return listed([...new Set(plans.map((node: NodePlan) => node[level]))].map((name) => `${level} ${name}`));
  }
  const names = listNames(plans.map(({ name }) => name));
  const role = target.type !== 'union' && dependsOnRoles(target);
  return role ? `${names} (${formatTarget(target)})` : names;
}

/** The group without the names of machines and places, so that similar occurrences have the same text: `a node of web`, `a zone`. */
export function describeGroupInGeneral(target: Target): string {
  switch (target.type) {
    case 'node':
      return 'a node';
    case 'place':
      return `a ${target.level}`;
    case 'leader':
    case 'replicas':
      return describeTarget(target);
    case 'random': {
      const { count, level, scope } = target;
      const members = count > 1 ? `${count} ${level}s` : `a ${level}`;
      return scope?.type === 'service' ? `${members} of ${scope.service}` : members;
    }
    case 'union':
      return 'several nodes';
    default:
      return formatTarget(target);
  }
}

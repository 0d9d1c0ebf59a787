/** What a fault does to machines and links, for the kinds that take machines down or cut links. */
import type { Topology } from '../../cluster/topology.ts';
import type { PreparedFault } from '../../faults/prepare-fault.ts';
import type { NodeId } from '../../kernel/observation.ts';

export interface FaultEffect {
  readonly down: readonly NodeId[];
  /** An external service that is down. */
  readonly external?: string;
  /** Whether a request between two different machines, or its reply, is lost. */
  readonly cuts?: (a: NodeId, b: NodeId) => boolean;
}

type Groups = readonly (readonly NodeId[])[];
type EffectOf = (groups: Groups, parameters: PreparedFault['parameters'], topology: Topology) => FaultEffect;

const serversIn = (group: readonly NodeId[], { nodes }: Topology): NodeId[] =>
  group.filter((node) => nodes[node].role !== 'client');

const takesDown: EffectOf = ([group], _, topology) => ({ down: serversIn(group, topology) });

/** A single group is cut off from all other machines. With several groups, machines in none of them reach every machine. */
const partitions: EffectOf = (groups) => {
  const sides = new Map(groups.flatMap((group, side) => group.map((node) => [node, side] as const)));
  if (groups.length === 1) return { down: [], cuts: (a, b) => sides.has(a) !== sides.has(b) };
  return { down: [], cuts: (a, b) => sides.has(a) && sides.has(b) && sides.get(a) !== sides.get(b) };
};

const isolates: EffectOf = ([group], { clients }, topology) => {
  const isolated = new Set(serversIn(group, topology));
  const isAffected = (node: NodeId): boolean => clients === true || topology.nodes[node].role !== 'client';
  return { down: [], cuts: (a, b) => (isolated.has(a) && isAffected(b)) || (isolated.has(b) && isAffected(a)) };
};

const EFFECTS: ReadonlyMap<string, EffectOf> = new Map<string, EffectOf>([
  ...['crash', 'kill', 'stop', 'pause', 'torn-write', 'wipe'].map((kind) => [kind, takesDown] as const),
  ['partition', partitions],
  ['one-way-partition', partitions],
  ['isolate', isolates],
  [
    'outage',
    (groups, parameters, topology) => ({
      ...(parameters.network === true ? partitions(groups, parameters, topology) : {}),
      down: serversIn(groups[0], topology),
    }),
  ],
]);

export const hasKnownEffect = ({ kind }: PreparedFault): boolean => EFFECTS.has(kind.name);

/** `groups` are the fault's resolved targets. Other kinds of fault have no effect here. */
export const effectOf = ({ kind, parameters }: PreparedFault, groups: Groups, topology: Topology): FaultEffect =>
  EFFECTS.get(kind.name)?.(groups, parameters, topology) ?? { down: [] };

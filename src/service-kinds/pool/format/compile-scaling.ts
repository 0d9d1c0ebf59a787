/** The autoscaler of a pool: its bounds within the nodes that there are, and its node pools, which share them out. */

import { autoscalingAlgorithms } from '../../../algorithms/autoscaling/registry.ts';
import { createDistribution } from '../../../core/distributions/create-distribution.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import type { Ineffective } from '../../../scenario/compile/ineffective-settings.ts';
import { mostCores } from '../../../scenario/compile/service-context.ts';
import { selectNodes, type TopologyIndex } from '../../../scenario/compile/topology-index.ts';
import { randomDuration } from '../../../scenario/decode/random-quantity.ts';
import { decodeDefault } from '../../../scenario/decode/record.ts';
import { isName } from '../../../scenario/decode/scalars.ts';
import type { Located } from '../../../scenario/decode/shape.ts';
import { DEFAULTS } from '../../../scenario/defaults.ts';
import { messages } from '../../../scenario/messages.ts';
import type { Reporter } from '../../../scenario/problems/reporter.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { ScalarNode } from '../../../scenario/yaml/tree.ts';
import type { NodePoolSpec, PoolSpec, ScalingSpec } from '../pool.ts';
import { poolMessages } from './messages.ts';
import type { PoolDraft } from './pool-shape.ts';
import { type ScalingDraft, scalingShape } from './scaling-shape.ts';

const standard = decodeDefault(scalingShape, '{}');
export const standardProvisioning = decodeDefault(randomDuration, DEFAULTS.provisioning.text);

/** The one node pool of a service that names none. */
export const standardNodePool = (
  nodes: readonly NodeId[],
  pricePerHour: number,
  provisioning = standardProvisioning().value,
): NodePoolSpec => ({
  name: 'default',
  nodes,
  pricePerHour,
  provisioning,
});

const compileNodePools = (
  { value: written, node }: NonNullable<ScalingDraft['pools']>,
  nodes: readonly NodeId[],
  { price, provisioning }: { readonly price: number } & Pick<ScalingDraft, 'provisioning'>,
  places: TopologyIndex,
  reporter: Reporter,
): NodePoolSpec[] => {
  const own = new Set(nodes);
  const owners = new Map<NodeId, string>();
  const names = new Set<string>();
  const pools = written.map(({ value }): NodePoolSpec => {
    const name = value.name.value;
    if (!isName(name)) reporter.report(value.name.node, messages.badName(name));
    else if (names.has(name)) reporter.report(value.name.node, messages.nameTaken('node pool', name));
    names.add(name);
    const ids = selectNodes(value.nodes.value, places, reporter);
    const at = value.nodes.node;
    const stranger = ids.find((id) => !own.has(id));
    if (stranger !== undefined) reporter.report(at, messages.notANodeOfIt(places.nodes[stranger].name));
    const taken = ids.find((id) => owners.has(id));
    if (taken !== undefined) {
      reporter.report(at, messages.twoRoles(places.nodes[taken].name, owners.get(taken) ?? '', name));
    }
    for (const id of ids) owners.set(id, name);
    return {
      name,
      nodes: ids,
      pricePerHour: value.price ?? price,
      provisioning: value.provisioning ?? provisioning ?? standardProvisioning().value,
    };
  });
  const left = nodes.filter((id) => !owners.has(id)).map((id) => places.nodes[id].name);
  if (left.length > 0) reporter.report(node.key ?? node, poolMessages.inNoNodePool(left));
  return pools;
};

const checkBounds = ({ min, max }: ScalingDraft, highest: number, nodes: number, reporter: Reporter) => {
  if (max !== undefined && max.value > nodes) reporter.report(max.node, poolMessages.moreThanNodes(max.value, nodes));
  if (min.value > highest) reporter.report(min.node, poolMessages.minAboveMax(min.value, highest, max !== undefined));
  if (highest === 0) reporter.report(max?.node ?? min.node, poolMessages.noServers());
};

/** Returns undefined without an autoscaler. For `autoscaler: none`, see `fixed-node-pools.ts`. */
export const compileScaling = (
  draft: PoolDraft & { readonly price: number },
  key: ScalarNode,
  nodes: readonly NodeId[],
  places: TopologyIndex,
  reporter: Reporter,
): ScalingSpec | undefined => {
  const { autoscaler, scaling, price } = draft;
  if (autoscaler === undefined || autoscaler.value === 'none') {
    if (scaling !== undefined && autoscaler === undefined)
      reporter.report(scaling.node.key ?? key, poolMessages.scalingWithoutAutoscaler());
    return undefined;
  }
  const bounds: Located<ScalingDraft> = scaling ?? { value: standard().value, node: key };
  const { min, max, every, metrics, request, provisioning, pools } = bounds.value;
  const highest = max?.value ?? nodes.length;
  if (nodes.length > 0) checkBounds(bounds.value, highest, nodes.length, reporter);
  return {
    algorithm: autoscaler.value.name,
    options: autoscaler.value.options,
    min: min.value,
    max: highest,
    every,
    metrics,
    request: request ?? mostCores(nodes, places),
    nodePools:
      pools === undefined
        ? [standardNodePool(nodes, price, provisioning)]
        : compileNodePools(pools, nodes, { price, provisioning }, places, reporter),
  };
};

/** An autoscaler whose machines take the default time to provision, if that is more than half of the run. */
export function lateScaling({ name, scaling }: PoolSpec, { duration }: Scenario): Ineffective[] {
  const { provisioning } = scaling?.nodePools[0] ?? {};
  if (provisioning !== standardProvisioning().value || scaling!.max === scaling!.min) return [];
  if (autoscalingAlgorithms.get(scaling!.algorithm)?.decides !== undefined) return [];
  if (duration >= 2 * createDistribution(provisioning).mean) return [];
  const why = `a new machine takes ${DEFAULTS.provisioning.text} by default, before its server starts, and the run is short`;
  const expected = 'a longer duration, or your own time, as in scaling: {provisioning: 10s}';
  return [{ path: ['services', name, 'autoscaler'], why: [why, expected], isWeak: true }];
}

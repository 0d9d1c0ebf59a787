/** Checks of replicated stores against other services and clients. */

import { kindOf } from '../../../engine/service-runtime/registry.ts';
import type { ClientSpec } from '../../../engine/workload/client.ts';
import type { ClientContext } from '../../../scenario/compile/compile-clients.ts';
import type { Ineffective } from '../../../scenario/compile/ineffective-settings.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { CompiledServices } from '../../../scenario/service-format.ts';
import type { TreeNode } from '../../../scenario/yaml/tree.ts';
import { entryOf } from '../../../scenario/yaml/tree.ts';
import type { ReplicatedStoreSpec } from '../store-spec.ts';
import { isStore } from '../store-spec.ts';
import { storeMessages } from './messages.ts';
import type { StoreDraft } from './store-shape.ts';

export function checkStores({
  services,
  drafts,
  references,
  vocabulary,
  reporter,
}: CompiledServices<StoreDraft>): void {
  // Only a store with consensus can keep a configuration: any other would need one itself.
  const keepers = services
    .filter(isStore)
    .filter(({ consensus }) => vocabulary.consensus.has(consensus))
    .map(({ name }) => name);
  for (const { draft } of drafts) {
    const [keeper] = draft.configuration ?? [];
    if (keeper !== undefined && !keepers.includes(keeper.text))
      reporter.report(keeper, storeMessages.keepsNoConfiguration(keeper.text, keepers));
  }
  // Other services keep one connection to a store, and so to one group of replicas.
  const sharded = new Set(drafts.filter(({ draft }) => (draft.shards?.value ?? 1) > 1).map(({ name }) => name));
  for (const target of references)
    if (sharded.has(target.text)) reporter.report(target, storeMessages.callOfShards(target.text));
}

const KNOWN_OPERATIONS = ['read', 'write', 'cas', 'append', 'delete'] as const;

/** A replication scheme need not know every operation. */
export const checkOperations = (
  service: ReplicatedStoreSpec,
  { mix }: ClientSpec,
  node: TreeNode,
  { vocabulary, reporter }: ClientContext,
): void => {
  if (node.type !== 'map') return;
  const scheme = vocabulary.replication.get(service.consensus);
  for (const operation of scheme?.refuses?.(service.options) ?? []) {
    if ((mix[operation] ?? 0) === 0) continue;
    const written = entryOf(node, 'mix') ?? entryOf(node, 'operations');
    const calls = written?.value.type === 'list' ? written.value.items : [written?.value];
    const places = calls.flatMap((call) => (call?.type === 'map' ? (entryOf(call, operation) ?? []) : []));
    const known = KNOWN_OPERATIONS.filter((name) => !scheme?.refuses?.(service.options).includes(name));
    reporter.report(
      places[0]?.key ?? node,
      storeMessages.refusedByScheme(operation, service.name, service.consensus, known),
    );
  }
};

/** Checks of stores have no effect without a store. Liveness is also checked of groups of members. */
export function idleWithoutStores({ services }: Scenario): readonly Ineffective[] {
  if (services.some(isStore)) return [];
  // With logs, the coherence of caches is checked too.
  const logs = services.some((service) => 'cache' in service) ? [] : ['logs'];
  if (services.some((service) => kindOf(service).isStore || kindOf(service).isVerified)) {
    const why = [
      'it applies to stores of kind replicated-store, and there is none',
      'linearizability or liveness',
    ] as const;
    return [...logs, 'steadyLeader'].map((check) => ({ path: ['verify', check], why }));
  }
  const hasInnerStore = services.some((service) => kindOf(service).innerStore !== undefined);
  const checks = [
    ...(hasInnerStore || services.some((service) => kindOf(service).protocol) ? [] : logs),
    ...(hasInnerStore ? [] : ['linearizability', 'steadyLeader']),
    ...(services.some((service) => kindOf(service).detectsFailures) ? [] : ['liveness']),
  ];
  return checks.map((check) => ({
    path: ['verify', check],
    why: ['it applies to replicated stores, and there is none', 'a replicated store'],
  }));
}

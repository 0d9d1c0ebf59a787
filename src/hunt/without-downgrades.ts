/** Orders that upgrades may come with: once a version is to be finalized, nobody goes back to an earlier one. */
import { consensusProtocols } from '../algorithms/consensus/registry.ts';
import { lineageOf } from '../algorithms/consensus/versions/lineage.ts';
import type { Plan, PlannedAdminOperation } from './plan.ts';

/** Those of the plan, in order of time, without the ones that break this rule. */
export function withoutDowngrades({
  protocol,
  orders,
}: Pick<Plan, 'protocol' | 'orders'>): readonly PlannedAdminOperation[] {
  const versions = orders.flatMap(({ version }) => version ?? []);
  if (versions.length === 0) return orders;
  const lineage = lineageOf([protocol, ...versions], consensusProtocols) ?? [];
  let finalized = 0;
  return orders.filter(({ type, version }) => {
    if (version === undefined) return true;
    const place = lineage.findIndex(({ name }) => name === version);
    if (place < finalized) return false;
    if (type === 'finalize') finalized = place;
    return true;
  });
}

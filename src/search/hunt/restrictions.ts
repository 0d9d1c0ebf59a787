/** Narrows a hunt to some faults, cluster sizes, transports and properties. Plain data; an absent field allows everything. */

import type { Range } from '../../core/parameters.ts';
import type { Transport } from '../../engine/cluster/topology.ts';
import { trigger, triggeredKind } from '../../engine/faults/kinds/trigger.ts';
import type { Plan, PlannedFault } from './plan.ts';
import type { RunPlanOptions } from './run-plan.ts';

export interface Restrictions {
  /** The fault kinds that may be injected. */
  readonly faults?: readonly string[];
  /** The initial number of voters. */
  readonly voters?: Range;
  /** The maximum number of replicas outside the initial membership. */
  readonly spares?: number;
  readonly transport?: Transport;
  /** False: no admin operations. */
  readonly adminOperations?: boolean;
  /** Properties whose violations neither end a run nor are reported. */
  readonly ignored?: readonly string[];
}

/** `heal` is no fault: it ends the others. */
export const allowsFault = ({ faults }: Restrictions, kind: string): boolean =>
  kind === 'heal' || (faults?.includes(kind) ?? true);

/** The fault that a trigger injects must be allowed too. */
const allowsPlanned = (restrictions: Restrictions, { kind, parameters }: PlannedFault): boolean =>
  allowsFault(restrictions, kind) &&
  (kind !== trigger.name || allowsFault(restrictions, triggeredKind(parameters).name));

/** The kind of fault that keeps a minority cut off after the healing, if there is one. */
export const lastingFaultOf = ({ healing }: Plan): string | undefined => {
  if (healing === undefined || healing.without.length === 0) return undefined;
  return healing.deaf === true ? 'one-way-partition' : 'isolate';
};

/** Removes the faults and admin operations that are not allowed. The rest asks no more of a protocol than the whole did. */
export function restrict(plan: Plan, restrictions: Restrictions): Plan {
  const { healing } = plan;
  const isCutAllowed = allowsFault(restrictions, lastingFaultOf(plan) ?? 'heal');
  return {
    ...plan,
    faults: plan.faults.filter((fault) => allowsPlanned(restrictions, fault)),
    adminOperations: restrictions.adminOperations === false ? [] : plan.adminOperations,
    healing: healing === undefined || isCutAllowed ? healing : { ...healing, without: [] },
  };
}

export function satisfiesRestrictions(plan: Plan, restrictions: Restrictions = {}): boolean {
  const { voters, spares = plan.spares, transport = plan.transport, adminOperations = true } = restrictions;
  return (
    (voters === undefined || (plan.voters >= voters.min && plan.voters <= voters.max)) &&
    plan.spares <= spares &&
    plan.transport === transport &&
    (adminOperations || plan.adminOperations.length === 0) &&
    allowsFault(restrictions, lastingFaultOf(plan) ?? 'heal') &&
    plan.faults.every((fault) => allowsPlanned(restrictions, fault))
  );
}

/** How a hunt runs its plans. */
export const huntedRunOptions = ({ ignored = [] }: Restrictions = {}): RunPlanOptions => ({
  counts: (property) => !ignored.includes(property),
  reportsStorms: true,
  coversBranches: false,
});

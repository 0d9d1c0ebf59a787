/** The registered kinds of services. `service-kinds/registry.ts` adds the built-in ones. */

import { addToRegistry, whileInRegistry } from '../../core/add-to-registry.ts';
import type { NodeId } from '../kernel/observation.ts';
import { addMetricFamily, withMetricFamily } from '../measure/metric-families.ts';
import { registerInvariant, withInvariant } from '../verify/invariants.ts';
import type { ClientSpec } from '../workload/client.ts';
import { entriesOf } from './calls/call-entries.ts';
import type { CallSpec, ReadinessCall } from './egress.ts';
import type { CallGraph } from './probe-path.ts';
import { registerRepairAction } from './repair/actions.ts';
import type { BaseSpec } from './service.ts';
import type { AuxiliaryMachine, ServiceKind } from './service-kind.ts';

const kinds = new Map<string, ServiceKind>();

export const serviceKinds: ReadonlyMap<string, ServiceKind> = kinds;

/** Must be called before the first scenario is parsed. Throws if the name is taken. */
export function addServiceKind(kind: ServiceKind): void {
  addToRegistry(kinds, kind, {
    called: 'a kind of service',
    needs: ['nodes(spec)', 'install(spec, context)'],
    hasMetrics: true,
  });
  for (const family of [kind.metrics ?? [], kind.moreMetrics ?? []].flat()) addMetricFamily(family);
  for (const invariant of kind.invariants ?? []) registerInvariant(invariant);
  for (const action of kind.repairActions ?? []) registerRepairAction(action);
}

/** Calls `act` with `kind` registered, replacing any kind of that name. The registration ends when `act` returns. */
export function withKind<T>(kind: ServiceKind, act: () => T): T {
  const checked = (kind.invariants ?? []).reduce((inner, invariant) => () => withInvariant(invariant, inner), act);
  return whileInRegistry(kinds, kind, () =>
    kind.metrics === undefined ? checked() : withMetricFamily(kind.metrics, checked),
  );
}

/** RangeError for an unknown kind. */
export function kindOf({ kind }: Pick<BaseSpec, 'kind'>): ServiceKind {
  const found = kinds.get(kind);
  if (found === undefined) throw new RangeError(`unknown kind of service: ${kind}`);
  return found;
}

export const nodesOf = (spec: BaseSpec): readonly NodeId[] => kindOf(spec).nodes(spec);

/** Its nodes and its auxiliary nodes. A node may be listed twice. */
export function usedNodesOf(spec: BaseSpec): readonly NodeId[] {
  const auxiliary = kindOf(spec).auxiliaryNodes?.(spec) ?? [];
  return auxiliary.length === 0 ? nodesOf(spec) : [...nodesOf(spec), ...auxiliary];
}

export const dependenciesOf = (spec: BaseSpec): readonly CallSpec[] => kindOf(spec).dependencies?.(spec) ?? [];

export const readinessCallsOf = (spec: BaseSpec, madeBy?: ReadinessCall['madeBy']): readonly ReadinessCall[] =>
  kindOf(spec)
    .readinessCalls?.(spec)
    ?.filter((call) => madeBy === undefined || call.madeBy === madeBy) ?? [];

/** The calls of its requests, health checks and starts. Unlike those of requests alone, they may form cycles. */
export function allCallsOf(spec: BaseSpec): readonly CallSpec[] {
  const others = kindOf(spec).readinessCalls?.(spec);
  return others === undefined ? dependenciesOf(spec) : [...dependenciesOf(spec), ...others];
}

/** The services that take their work from `source`. */
export const consumersOf = <Spec extends BaseSpec>(source: BaseSpec, services: readonly Spec[]): Spec[] =>
  services.filter((spec) => kindOf(spec).consumes?.(spec).includes(source.name));

/** The services to which a service passes work: the targets of its calls, and its consumers. */
export const successorsOf = (spec: BaseSpec, services: readonly BaseSpec[]): string[] => [
  ...allCallsOf(spec).map(({ target }) => target),
  ...consumersOf(spec, services).map(({ name }) => name),
];

export const auxiliaryMachineOf = (spec: BaseSpec): AuxiliaryMachine | undefined =>
  kindOf(spec).auxiliaryMachine?.(spec);
export function callGraphOf(services: readonly BaseSpec[]): CallGraph {
  const byName = new Map(services.map((spec) => [spec.name, spec]));
  const of = <T>(name: string, read: (spec: BaseSpec) => T): T | undefined => {
    const spec = byName.get(name);
    return spec && read(spec);
  };
  return {
    callsOf: (name) => of(name, dependenciesOf) ?? [],
    alternativesOf(call) {
      const entries = entriesOf(services.map(dependenciesOf).find((calls) => calls.includes(call)) ?? []);
      return entries.map((entry) => entry.map((option) => option.call)).find((calls) => calls.includes(call)) ?? [call];
    },
    isKeyed: (name) => of(name, kindOf)?.callable?.keyed === true,
  };
}

/** Whether the client's reads and writes together also have the latency `call`. */
export const hasLatencyTotal = (client: ClientSpec, services: readonly BaseSpec[]): boolean =>
  services.some(
    (spec) => spec.name === client.target && kindOf(spec).callable?.makesPlainCalls?.(spec, client) === false,
  );

export const isMovable = (spec: BaseSpec): boolean => kindOf(spec).movable === true;

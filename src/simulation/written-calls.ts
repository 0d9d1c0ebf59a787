/** The calls of a scenario, as experiments need them: where the file has each, and how long its requests can wait. */
import type { CallPolicy } from '../algorithms/retry/call-policy.ts';
import type { Micros } from '../core/time.ts';
import type { CallSpec } from '../engine/service-runtime/egress.ts';
import { allCallsOf, dependenciesOf } from '../engine/service-runtime/registry.ts';
import type { BaseSpec } from '../engine/service-runtime/service.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { childrenOf, nodeAt, scalarsIn } from '../scenario/yaml/paths.ts';
import type { TreeNode } from '../scenario/yaml/tree.ts';

/** A scenario, and the file that it was compiled from. */
export interface FileContext {
  readonly scenario: Scenario;
  /** The value that the file has at a path. */
  written(path: string): TreeNode | undefined;
}

export interface WrittenCall {
  /** Where its keys stand in the file. */
  readonly path: string;
  /** `required` is absent for a client. */
  readonly policy: CallPolicy & Partial<Pick<CallSpec, 'required' | 'write' | 'dns' | 'proxy'>>;
  /** Undefined for a client. */
  readonly caller: BaseSpec | undefined;
  /** The time after which the caller's own callers give up. Infinity for a client. */
  readonly deadline: Micros;
}

/** The preset has only some of the keys of a pool and of its call. */
export const isBalancer = (service: string, { written }: Pick<FileContext, 'written'>): boolean =>
  scalarsIn(written(`services.${service}.kind`))[0]?.text === 'load-balancer';

/** The paths of the mappings below `node` whose `target` is the service. */
function pathsTo(service: string, node: TreeNode | undefined, path: string): string[] {
  if (node === undefined) return [];
  const target = nodeAt(node, ['target']);
  const own = node.type === 'map' && target?.type === 'scalar' && target.text === service ? [path] : [];
  const ofRequests = childrenOf(node).filter(([key]) => key !== 'healthChecks' && key !== 'startUp');
  return [...own, ...ofRequests.flatMap(([key, child]) => pathsTo(service, child, `${path}.${key}`))];
}

/** The service, and all that it calls directly or through others. */
export function calledBy({ services }: Scenario, service: string): Set<string> {
  const reached = new Set([service]);
  for (const name of reached) {
    for (const spec of services.filter((each) => each.name === name))
      for (const { target } of allCallsOf(spec)) reached.add(target);
  }
  return reached;
}

/** The shortest timeout on any way from a client to the service. Probes count only where no other client calls. */
function deadlineOf(service: string, { clients, services }: Scenario): Micros {
  const reaching = new Set([service]);
  const timeouts: Micros[] = [];
  for (const name of reaching) {
    for (const caller of services) {
      const calls = dependenciesOf(caller).filter(({ target }) => target === name);
      timeouts.push(...calls.map(({ timeout }) => timeout));
      if (calls.length > 0) reaching.add(caller.name);
    }
  }
  const callers = clients.filter(({ target }) => reaching.has(target));
  const users = callers.filter(({ kind }) => kind !== 'probe');
  return Math.min(...timeouts, ...(users.length > 0 ? users : callers).map(({ timeout }) => timeout));
}

/** Without those of probes. */
export function callsTo(service: string, { scenario, written }: FileContext): WrittenCall[] {
  const clients = scenario.clients.filter(({ kind, target }) => kind !== 'probe' && target === service);
  return [
    ...clients.map((policy) => ({ path: `clients.${policy.name}`, policy, caller: undefined, deadline: Infinity })),
    ...scenario.services.flatMap((caller) => {
      const policies = dependenciesOf(caller).filter(({ target }) => target === service);
      if (policies.length === 0) return [];
      const deadline = deadlineOf(caller.name, scenario);
      const paths = pathsTo(service, written(`services.${caller.name}`), `services.${caller.name}`);
      return paths.map((path, i) => ({ path, policy: policies[i] ?? policies[0], caller, deadline }));
    }),
  ];
}

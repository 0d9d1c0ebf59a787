/** Services with their nodes found, their algorithms' options checked and every default filled in. */
import type { NodeId } from '../../kernel/observation.ts';
import { type ServiceSpec, servicesOfKind } from '../../services/service.ts';
import type { Named } from '../decode/collections.ts';
import type { ServiceDraft } from '../format/service-shape.ts';
import { compileBatch } from '../kinds/batch/compile-batch.ts';
import { compileMembership } from '../kinds/membership/compile-membership.ts';
import { compilePool } from '../kinds/pool/compile-pool.ts';
import { compileStore } from '../kinds/replicated-store/compile-store.ts';
import { lockProblem } from '../kinds/worker-group/check-locks.ts';
import { compileWorkerGroup } from '../kinds/worker-group/compile-worker-group.ts';
import type { Reporter } from '../problems/reporter.ts';
import { sentences } from '../sentences.ts';
import type { ScalarNode, TreeNode } from '../yaml/tree.ts';
import type { Places } from './places.ts';
import type { ServiceContext } from './service-context.ts';

const compileService = (
  { name, key, node, value: draft }: Named<ServiceDraft>,
  context: ServiceContext,
): ServiceSpec | undefined => {
  switch (draft?.kind) {
    case 'replicated-store':
      return compileStore({ name, key, node, draft }, context);
    case 'pool':
      return compilePool({ name, key, node, draft }, context);
    case 'batch':
      return compileBatch({ name, key, node, draft }, context);
    case 'worker-group':
      return compileWorkerGroup({ name, key, node, draft }, context);
    case 'membership':
      return compileMembership({ name, key, node, draft }, context);
    case undefined:
      return undefined;
  }
};

/** Those that decoded; what is wrong with the others has been reported. */
export const compileServices = (
  drafts: readonly Named<ServiceDraft>[],
  context: Omit<ServiceContext, 'kinds'>,
): ServiceSpec[] => {
  const kinds = new Map(drafts.map(({ name, value }) => [name, value?.kind ?? null]));
  const services = drafts.flatMap((draft) => compileService(draft, { ...context, kinds }) ?? []);
  checkCallCycles(drafts, context.reporter);
  checkConfigurations(services, drafts, context);
  checkCallsOfShards(drafts, context.reporter);
  checkSharedNodes(services, drafts, context.places, context.reporter);
  checkLocks(services, drafts, context);
  return services;
};

/** Only consensus can say who belongs to a store: others would need to be told themselves. */
const checkConfigurations = (
  services: readonly ServiceSpec[],
  drafts: readonly Named<ServiceDraft>[],
  { vocabulary, reporter }: Pick<ServiceContext, 'vocabulary' | 'reporter'>,
) => {
  const keepers = servicesOfKind(services, 'replicated-store')
    .filter(({ consensus }) => vocabulary.consensus.has(consensus))
    .map(({ name }) => name);
  for (const { value } of drafts) {
    const [keeper] = (value?.kind === 'replicated-store' && value.configuration) || [];
    if (keeper !== undefined && !keepers.includes(keeper.text))
      reporter.report(keeper, sentences.keepsNoConfiguration(keeper.text, keepers));
  }
};

const checkLocks = (
  services: readonly ServiceSpec[],
  drafts: readonly Named<ServiceDraft>[],
  { vocabulary, reporter }: Omit<ServiceContext, 'kinds'>,
) => {
  for (const group of servicesOfKind(services, 'worker-group')) {
    const problem = lockProblem(group, services, vocabulary);
    const draft = drafts.find(({ name }) => name === group.name)?.value;
    if (problem !== undefined && draft?.kind === 'worker-group') reporter.report(draft.store[0], problem);
  }
};

/** Pools that call each other in a circle: a request would never end. Each circle once, at the call that closes it. */
const checkCallCycles = (drafts: readonly Named<ServiceDraft>[], reporter: Reporter) => {
  const calls = new Map<string, readonly ScalarNode[]>(
    drafts.map(({ name, value }) => [
      name,
      value?.kind === 'pool' ? value.calls.flatMap((call) => call.value.target.slice(0, 1)) : [],
    ]),
  );
  const done = new Set<string>();
  const path: string[] = [];
  const visit = (name: string) => {
    path.push(name);
    for (const target of calls.get(name) ?? []) {
      const at = path.indexOf(target.text);
      if (at >= 0) reporter.report(target, sentences.callCycle([...path.slice(at), target.text]));
      else if (!done.has(target.text)) visit(target.text);
    }
    path.pop();
    done.add(name);
  };
  for (const { name } of drafts) if (!done.has(name)) visit(name);
};

/** Other services keep one connection to a store, and so to one group of replicas. */
const checkCallsOfShards = (drafts: readonly Named<ServiceDraft>[], reporter: Reporter) => {
  const sharded = drafts.filter(({ value }) => value?.kind === 'replicated-store' && (value.shards?.value ?? 1) > 1);
  const called = drafts.flatMap(({ value }) => {
    if (value?.kind === 'pool') return value.calls.map((call) => call.value.target);
    if (value?.kind === 'worker-group') return [value.store];
    return value?.kind === 'replicated-store' ? [value.configuration ?? []] : [];
  });
  for (const [target] of called) {
    if (sharded.some(({ name }) => name === target?.text)) reporter.report(target, sentences.callOfShards(target.text));
  }
};

export const nodesOf = (service: ServiceSpec): readonly NodeId[] =>
  service.kind === 'replicated-store'
    ? [...service.voters, ...service.learners, ...service.spares, ...(service.reserves ?? [])]
    : service.nodes;

const isScaled = (service: ServiceSpec): boolean => service.kind === 'pool' && service.scaling !== undefined;

/** Where a service says which nodes it runs on, or its name. */
const placeOf = ({ key, value }: Named<ServiceDraft>): TreeNode =>
  (value?.kind === 'pool' ? value.nodes?.[0] : undefined) ?? key;

/**
 * Machines of a pool with an autoscaler that others use as well. Two autoscalers could not both say whether a machine is
 * paid for; and what an autoscaler is told of the use of its cores is the use of the machine.
 */
const checkSharedNodes = (
  services: readonly ServiceSpec[],
  drafts: readonly Named<ServiceDraft>[],
  places: Places,
  reporter: Reporter,
) => {
  const scaled = services.filter(isScaled);
  for (const [index, service] of scaled.entries()) {
    const draft = drafts.find(({ name }) => name === service.name);
    if (draft === undefined) continue;
    const own = new Set(nodesOf(service));
    const others = [...scaled.slice(0, index), ...services.filter((other) => !isScaled(other))];
    const other = others.find((each) => nodesOf(each).some((id) => own.has(id)));
    const shared = other && nodesOf(other).find((id) => own.has(id));
    if (other === undefined || shared === undefined) continue;
    const { name } = places.nodes[shared];
    if (isScaled(other)) reporter.report(placeOf(draft), sentences.scaledTwice(name, other.name));
    else reporter.warn(placeOf(draft), sentences.scaledBesideOthers(name, other.name, service.name));
  }
};

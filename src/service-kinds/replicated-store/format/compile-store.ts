/** Stores with their replicas placed and their options checked against the protocol. */

import { versionsOf } from '../../../algorithms/consensus/versions/lineage.ts';
import type { ParameterValues } from '../../../core/parameters.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import { warnIfOutside } from '../../../scenario/compile/run-period.ts';
import type { DraftOf, ServiceContext } from '../../../scenario/compile/service-context.ts';
import { selectNodes, type TopologyIndex } from '../../../scenario/compile/topology-index.ts';
import { definedValues, parameterFields, reportConflict } from '../../../scenario/decode/algorithm-shape.ts';
import { record } from '../../../scenario/decode/record.ts';
import type { Located } from '../../../scenario/decode/shape.ts';
import { compileLimits } from '../../../scenario/format/service-limits.ts';
import { messages } from '../../../scenario/messages.ts';
import type { Reporter } from '../../../scenario/problems/reporter.ts';
import type { Vocabulary } from '../../../scenario/vocabulary.ts';
import { childPath, entryOf, type MapNode, type ScalarNode, type TreeNode } from '../../../scenario/yaml/tree.ts';
import type { ReplicatedStoreSpec, ServiceOperation } from '../store-spec.ts';
import { firstFatalMove } from './check-moves.ts';
import { checkEndpoints, compileForwarding } from './compile-forwarding.ts';
import { storeMessages } from './messages.ts';
import { compileSentinels } from './sentinels.ts';
import { countedSpares } from './spares.ts';
import type { OperationDraft, StoreDraft } from './store-shape.ts';

/** More voters than this are valid, but unusual enough for a warning. */
const VOTERS_MAX = 9;

type ReplicaNodes = Pick<ReplicatedStoreSpec, 'voters' | 'learners' | 'spares'>;

export const compileOptions = (
  draft: Pick<StoreDraft, 'consensus' | 'options'>,
  key: ScalarNode,
  voters: readonly NodeId[],
  { nodes }: TopologyIndex,
  vocabulary: Vocabulary,
  reporter: Reporter,
): ParameterValues => {
  const protocol = vocabulary.consensus.get(draft.consensus) ?? vocabulary.replication.get(draft.consensus);
  if (protocol === undefined) return {};
  const shape = record(`options of ${protocol.name}`, parameterFields(protocol.options));
  const absent: MapNode = { ...key, type: 'map', entries: [], path: childPath(key.path, 'options'), key };
  const nameOf = (voter: number): string => nodes[voters[voter]].name;
  const problems = reporter.problems.length;
  const values = shape.decode(draft.options ?? absent, reporter);
  if (values === undefined) return {};
  const options = definedValues(values);
  // An invalid option was replaced by its default, so a conflict with the others would be spurious.
  if (reporter.problems.length === problems)
    reportConflict(
      protocol.check?.(options, voters.length, nameOf),
      draft.options,
      draft.options?.key ?? key,
      reporter,
    );
  return options;
};

const FOR_ALL_STORES: ReadonlySet<string> = new Set(['transfer-leadership', 'restart', 'run-on']);

/** Reports the roles, shards and admin operations that a replication scheme does not support. */
const checkScheme = (draft: StoreDraft, configured: boolean, reporter: Reporter): void => {
  const { named = [], count } = draft.spares ?? {};
  const roles = { learners: draft.learners?.[0], spares: count?.value ? count.node : named[0] };
  for (const [role, written] of Object.entries(roles)) {
    if (written !== undefined) reporter.report(written, storeMessages.onlyWithConsensus(role, draft.consensus));
  }
  if (draft.shards !== undefined) {
    reporter.report(
      draft.shards.node.key ?? draft.shards.node,
      storeMessages.onlyWithConsensus('shards', draft.consensus),
    );
  }
  for (const { value, node } of draft.operations) {
    const change = ([...OPERATION_KEYS, 'version'] as const).find(
      (key) => !FOR_ALL_STORES.has(key) && value[key] !== undefined,
    );
    if (change !== undefined) reporter.report(node, storeMessages.onlyWithConsensus(change, draft.consensus));
    if (value['run-on'] === undefined) continue;
    if (!configured) reporter.report(node, storeMessages.staysWhereItIs(draft.consensus));
    else if (value.order === 'at-once') {
      reporter.report(entryPlace(node, 'order'), storeMessages.onlyWithConsensus('at-once', draft.consensus));
    }
  }
};

const entryPlace = (node: TreeNode, key: string): TreeNode =>
  (node.type === 'map' ? entryOf(node, key)?.value : undefined) ?? node;

/** A node has at most one role. Nodes without another role are voters. */
const place = (draft: StoreDraft, key: ScalarNode, places: TopologyIndex, reporter: Reporter): ReplicaNodes => {
  const select = (written: readonly ScalarNode[] | undefined) => selectNodes(written ?? [], places, reporter);
  const learners = select(draft.learners);
  const explicit = draft.voters && selectNodes(draft.voters.value, places, reporter);
  const everywhere =
    draft.nodes === undefined || explicit !== undefined ? places.scope.map(({ id }) => id) : select(draft.nodes);
  const isFree = (id: NodeId): boolean => !learners.includes(id) && !explicit?.includes(id);
  const spares = draft.spares?.count
    ? countedSpares(draft.spares.count, everywhere.filter(isFree), reporter)
    : select(draft.spares?.named);
  const nameOf = (id: NodeId) => places.nodes[id].name;
  const roles = [
    { role: 'voters', ids: explicit ?? [], written: draft.voters?.value },
    { role: 'learners', ids: learners, written: draft.learners },
    { role: 'spares', ids: spares, written: draft.spares?.named },
  ];
  const taken = new Map<NodeId, string>();
  for (const { role, ids, written } of roles) {
    for (const id of ids) {
      const first = taken.get(id);
      if (first !== undefined) reporter.report(written?.[0] ?? key, messages.twoRoles(nameOf(id), first, role));
      taken.set(id, role);
    }
  }
  if (explicit !== undefined) {
    if (draft.nodes !== undefined) reporter.report(draft.voters?.node.key ?? key, storeMessages.nodesAndVoters());
    return { voters: explicit, learners, spares };
  }
  return { voters: everywhere.filter((id) => !taken.has(id)), learners, spares };
};

const MEMBERSHIP_KEYS = ['add-voter', 'add-learner', 'remove', 'transfer-leadership'] as const;
/** The admin operations whose value is one node. */
const NODE_KEYS = [...MEMBERSHIP_KEYS, 'restart'] as const;
const OPERATION_KEYS = [...NODE_KEYS, 'replace', 'run-on', 'finalize'] as const;

const checkVersion = (
  version: Located<string> | undefined,
  protocol: string,
  { consensus }: Vocabulary,
  reporter: Reporter,
): void => {
  const known = versionsOf(protocol, consensus);
  // Replication schemes have no versions, which has already been reported.
  if (version === undefined || known.length === 0 || known.includes(version.value)) return;
  reporter.report(version.node, storeMessages.notAVersion(version.value, protocol, known));
};

const compileOperation = (
  { value, node }: Located<OperationDraft>,
  { name: service, draft }: Pick<DraftOf<StoreDraft>, 'name' | 'draft'>,
  replicas: ReplicaNodes,
  { places, vocabulary, reporter }: ServiceContext,
): ServiceOperation | undefined => {
  const everyone = new Set([...replicas.voters, ...replicas.learners, ...replicas.spares]);
  const select = (written: readonly ScalarNode[]) => {
    const ids = selectNodes(written, places, reporter);
    const stranger = ids.find((id) => !everyone.has(id));
    if (stranger !== undefined) {
      reporter.report(written[0], messages.notAReplica(places.nodes[stranger].name, service));
    }
    return ids;
  };
  const keys = OPERATION_KEYS.filter((key) => value[key] !== undefined);
  if (keys.length !== 1) {
    const what = 'kind of operation';
    const second = node.type === 'map' && keys[1] !== undefined ? entryOf(node, keys[1])?.key : undefined;
    return reporter.report(
      second ?? node,
      keys.length === 0 ? messages.oneOfNeeded(what, OPERATION_KEYS) : messages.onlyOneOf(what, keys[0]),
    );
  }
  const { at, replace, finalize, version, order } = value;
  if (version !== undefined && value.restart === undefined) {
    reporter.report(version.node.key ?? version.node, storeMessages.versionWithoutRestart());
  }
  checkVersion(finalize ?? version, draft.consensus, vocabulary, reporter);
  const insists = value.for === undefined ? {} : { for: value.for };
  if (value['run-on'] !== undefined) {
    const [written] = value['run-on'];
    const before = reporter.problems.length;
    const nodes = selectNodes(value['run-on'], places, reporter);
    if (nodes.length === 0 && reporter.problems.length === before) {
      reporter.report(written ?? node, messages.emptySelection(`the voters of ${service}`));
    }
    const votes = !vocabulary.replication.has(draft.consensus);
    if (votes && nodes.length > VOTERS_MAX) reporter.warn(written, storeMessages.manyVoters(nodes.length, service));
    return { at, ...insists, type: 'run-on', nodes, order };
  }
  const orderKey = node.type === 'map' ? entryOf(node, 'order')?.key : undefined;
  if (orderKey !== undefined) reporter.report(orderKey, storeMessages.onlyBeside('order', 'run-on'));
  if (replace !== undefined) {
    return {
      at,
      ...insists,
      type: 'replace',
      voters: select(replace.voters),
      learners: select(replace.learners ?? []),
    };
  }
  if (finalize !== undefined) return { at, ...insists, type: 'finalize', version: finalize.value };
  const type = NODE_KEYS.find((key) => value[key] !== undefined) ?? 'remove';
  const written = value[type] ?? [];
  const ids = select(written);
  if (ids.length === 1 && type === 'restart') {
    return { at, ...insists, type, node: ids[0], ...(version === undefined ? {} : { version: version.value }) };
  }
  if (ids.length === 1 && type !== 'restart') return { at, ...insists, type, node: ids[0] };
  if (ids.length > 1) reporter.report(written[0], messages.oneNodeOnly(type));
  return undefined;
};

export const compileStore = (
  { name, key, draft }: DraftOf<StoreDraft>,
  context: ServiceContext,
): ReplicatedStoreSpec => {
  const { places, runPeriod, vocabulary, reporter } = context;
  const replicas = place(draft, key, places, reporter);
  const scheme = vocabulary.replication.get(draft.consensus);
  if (scheme !== undefined) checkScheme(draft, scheme.configured, reporter);
  if (scheme?.ordersByDependencies && draft.stateMachine !== undefined)
    reporter.report(key, storeMessages.hasNoStateMachine(draft.consensus));
  const voters = replicas.voters.length;
  if (voters === 0) reporter.report(draft.voters?.node ?? key, messages.emptySelection(`the voters of ${name}`));
  if (scheme === undefined && voters > VOTERS_MAX)
    reporter.warn(draft.voters?.node ?? key, storeMessages.manyVoters(voters, name));
  const [keeper] = draft.configuration ?? [];
  if (keeper !== undefined && scheme?.configured !== true) {
    reporter.report(keeper, storeMessages.needsNoConfiguration(draft.consensus));
  }
  const operations = draft.operations.flatMap((operation) => {
    const compiled = compileOperation(operation, { name, draft }, replicas, context);
    if (compiled !== undefined) warnIfOutside(compiled.at, operation.node, runPeriod, reporter);
    return compiled ?? [];
  });
  const sentinels = compileSentinels({ name, draft }, replicas.voters, context);
  const placed = new Set([...replicas.voters, ...replicas.learners, ...replicas.spares]);
  const reserves = [...new Set(operations.flatMap((one) => (one.type === 'run-on' ? one.nodes : [])))].filter(
    (node) => !placed.has(node),
  );
  const forwarding = compileForwarding({ name, draft }, context);
  checkEndpoints({ name, draft }, [...placed, ...reserves], context);
  const spec: ReplicatedStoreSpec = {
    kind: 'replicated-store',
    name,
    ...compileLimits(draft, draft.circuitBreaker),
    consensus: draft.consensus,
    options: compileOptions(draft, key, replicas.voters, places, vocabulary, reporter),
    ...(draft.stateMachine === undefined ? {} : { stateMachine: draft.stateMachine }),
    ...(keeper === undefined ? {} : { configuration: keeper.text }),
    ...(sentinels === undefined ? {} : { sentinels }),
    ...(draft.clientLibrary === undefined ? {} : { clientLibrary: draft.clientLibrary.value }),
    ...(forwarding && { forwarding }),
    ...(draft.shards === undefined || draft.shards.value === 1 ? {} : { shards: draft.shards.value }),
    ...replicas,
    ...(reserves.length === 0 ? {} : { reserves }),
    transport: draft.transport,
    requestCost: draft.cpu.request,
    messageCost: draft.cpu.message,
    ...(draft.cpu.receive && { receiveCost: draft.cpu.receive }),
    queueLimit: draft.queueLimit,
    ...(draft.restartInPlace === undefined ? {} : { restartInPlace: draft.restartInPlace }),
    ...(draft.strictReconfiguration === true && { strictReconfiguration: true }),
    operations,
  };
  const fatal = firstFatalMove(spec, scheme === undefined);
  const move = fatal && draft.operations.find(({ value }) => value.at === fatal.at && value.order === 'remove-first');
  if (move !== undefined) reporter.warn(entryPlace(move.node, 'order'), storeMessages.stopsNeededVoter(name));
  return spec;
};

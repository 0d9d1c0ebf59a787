/** A `services.<name>` of kind replicated-store: a key-value store replicated by a consensus protocol. */

import type { ConsensusProtocol } from '../../../algorithms/consensus/consensus.ts';
import type { ReplicationScheme } from '../../../algorithms/replication/replication.ts';
import { algorithmName, algorithmShape, parameterFields } from '../../../scenario/decode/algorithm-shape.ts';
import { optionalPart, optionalServices } from '../../../scenario/decode/alternatives.ts';
import { listOf } from '../../../scenario/decode/collections.ts';
import { noneAsLargest } from '../../../scenario/decode/none.ts';
import { quantity } from '../../../scenario/decode/quantity.ts';
import { randomDuration } from '../../../scenario/decode/random-quantity.ts';
import { type Field, optional, record, required, withDefault } from '../../../scenario/decode/record.ts';
import { choice, references, text, trueOrFalse } from '../../../scenario/decode/scalars.ts';
import { asCondition, knownAs, titled, tunable, withDeclaration } from '../../../scenario/decode/setting.ts';
import {
  type Decoded,
  type Definitions,
  type JsonSchema,
  later,
  located,
  type Shape,
} from '../../../scenario/decode/shape.ts';
import { DEFAULTS } from '../../../scenario/defaults.ts';
import { placementFields } from '../../../scenario/format/placement-fields.ts';
import { nodesShape, serviceKindField, transportField } from '../../../scenario/format/service-fields.ts';
import { breakerField, limitFields } from '../../../scenario/format/service-limits.ts';
import { messages } from '../../../scenario/messages.ts';
import type { Reporter } from '../../../scenario/problems/reporter.ts';
import type { Vocabulary } from '../../../scenario/vocabulary.ts';
import { entryOf, type TreeNode } from '../../../scenario/yaml/tree.ts';
import { RECONFIGURATION_ORDERS, type ReconfigurationOrder } from '../reconfiguration/reconfiguration.ts';
import { sparesShape } from './spares.ts';

const oneNode = references('the name of a node');

const ORDERS = Object.keys(RECONFIGURATION_ORDERS) as ReconfigurationOrder[];

export const operationShape = record('an operation such as {at: 40s, add-voter: n6}', {
  at: required(quantity('duration'), 'the time, counted from the end of the warm-up'),
  for: optional(
    quantity('duration'),
    'how long the operator keeps retrying this operation if it fails (default: until the operation succeeds)',
  ),
  'add-voter': optional(oneNode, 'adds this replica as a voter, or promotes it'),
  'add-learner': optional(oneNode, 'adds this replica as a learner, which follows the log without a vote'),
  remove: optional(oneNode, 'removes this replica from the membership'),
  'transfer-leadership': optional(oneNode, 'transfers leadership to this replica'),
  replace: optional(
    record('a membership such as {voters: [n1, n2, n3]}', {
      voters: knownAs('quorum', required(nodesShape, 'the new set of voters')),
      learners: knownAs('observers nonVoters readReplicas', optionalPart(nodesShape, 'the new set of learners')),
    }),
    'replaces the whole membership at once, by joint consensus',
  ),
  'run-on': optional(
    nodesShape,
    'moves the store to exactly these nodes, step by step: missing replicas are started and added, and the ' +
      'others are removed and stopped',
  ),
  order: tunable(
    withDefault(
      choice('order', ORDERS),
      DEFAULTS.reconfigurationOrder,
      `the order in which the operation run-on replaces old replicas with new ones. ${ORDERS.map((order) => `${order}: ${RECONFIGURATION_ORDERS[order]}`).join('. ')}`,
    ),
  ),
  restart: optional(
    oneNode,
    'restarts this node cleanly. With `version`, that version is installed even if the node is down',
  ),
  version: optional(
    located(text('the name of a version')),
    'with restart: the protocol version that the replica runs afterwards, such as raft-2 (default: unchanged)',
  ),
  finalize: optional(
    located(text('the name of a version')),
    'completes the upgrade to this protocol version. Once all replicas run it, they may write formats that earlier versions cannot read, so no rollback is possible after that',
  ),
});

export const cpuShape = record('CPU costs: request, message, receive', {
  request: knownAs(
    'serviceTime latency processingTime',
    withDefault(
      asCondition(titled('CPU time per request', randomDuration)),
      DEFAULTS.requestCost,
      'CPU time for a client request, on any core',
    ),
  ),
  message: withDefault(
    asCondition(titled('CPU time per message', randomDuration)),
    DEFAULTS.messageCost,
    'the CPU time for each message that a replica sends to another. A replica sends one message at a time, on one thread. Unless `receive` is set, this time also stands for receiving the reply, or the message that this one answers',
  ),
  receive: optionalPart(
    asCondition(titled('CPU time per received message', randomDuration)),
    'further CPU time for each message that a replica receives from another, on the same thread. Set it for a protocol in which a replica receives many more messages than it sends (default: none)',
  ),
});

/** The key `options`. It is decoded when the service is compiled, by the protocol or scheme that another key names. */
export const optionsField = (
  vocabulary: Vocabulary,
  doc = 'options of the protocol or scheme',
): Field<TreeNode | undefined> => ({
  ...optional(titled('', later), doc),
  within(map) {
    const named = (entryOf(map, 'consensus') ?? entryOf(map, 'replication'))?.value;
    const name = named?.type === 'scalar' ? named.text : 'raft';
    const protocol = vocabulary.consensus.get(name) ?? vocabulary.replication.get(name);
    return protocol && optional(record('options', parameterFields(protocol.options)), doc);
  },
});

/** The keys that every service with a replicated log has, beside `options`. */
export const replicaFields = {
  cpu: withDefault(cpuShape, { text: '{}', source: 'see its keys' }, 'the CPU cost of requests and messages'),
  queueLimit: tunable(
    knownAs(
      'queue queueSize queueLength maxQueue backlog maxPendingRequests',
      withDefault(
        noneAsLargest(quantity('integer', { min: 1, max: 1e9 })),
        DEFAULTS.queueLimit,
        'the maximum number of requests that wait for the CPU; further ones are rejected',
      ),
    ),
  ),
};

const consensusShape = (vocabulary: Vocabulary) =>
  algorithmName('consensus protocol', [...vocabulary.consensus.values()]);

/** A replication scheme such as `epaxos` is accepted too, though the docs have it under `replication`. */
function consensusOrScheme(vocabulary: Vocabulary): Shape<string> {
  const shape = consensusShape(vocabulary);
  return {
    ...shape,
    decode: (node, reporter) =>
      node.type === 'scalar' && vocabulary.replication.has(node.text) ? node.text : shape.decode(node, reporter),
  };
}

export const storeRecord = (vocabulary: Vocabulary) =>
  record('a service such as {kind: replicated-store, consensus: raft}', {
    kind: serviceKindField(
      'replicated-store',
      'a key-value store that is replicated by a consensus protocol or a replication scheme',
    ),
    consensus: knownAs(
      'protocol algorithm',
      optional(
        consensusOrScheme(vocabulary),
        'the consensus protocol that replicates it; either this or `replication` is needed',
      ),
    ),
    replication: optional(
      algorithmName('replication method', [...vocabulary.replication.values(), ...vocabulary.consensus.values()]),
      'the replication scheme or consensus protocol that replicates the store',
    ),
    options: optionsField(vocabulary),
    configuration: optionalServices(
      references('the name of a replicated store'),
      'for primary-backup and chain replication: the name of another store that records which replicas are members and which one leads (default: an ideal record that never fails)',
    ),
    sentinels: optionalPart(
      located(references('replicas, a number, or nodes such as [n1, n2, n3]')),
      'for primary-backup: where the Sentinels run, which decide on a failover and fail with their nodes. replicas: one on the node of each replica. A number: on that many nodes of their own, named <service>-sentinel-1, …, and spread over all zones. Or any nodes, such as nodes of web. At most 100 (default: replicas with the product redis-sentinel; otherwise there are none, and the backups decide)',
    ),
    sentinelQuorum: optional(
      located(quantity('integer', { min: 1 })),
      'how many Sentinels must take the primary for down; a failover also needs the votes of a majority of all Sentinels (default: a majority)',
    ),
    sentinelFailoverTimeout: optional(
      located(quantity('duration', { min: 1 })),
      'a Sentinel that has voted starts no failover of the same primary for twice this time, so a split vote costs that much. It also limits an election, which otherwise lasts up to 10 s (default: 3min, as failover-timeout in Redis 7)',
    ),
    stateMachine: optional(
      algorithmShape('state machine', vocabulary.stateMachines),
      'the state machine that applies the log and keeps the client sessions (default: key-value)',
    ),
    clientLibrary: optional(
      located(algorithmShape('client library', vocabulary.clientLibraries)),
      'the client library, which chooses replicas, retries and keeps sessions (default: session-client, but etcd-client with the product etcd)',
    ),
    forwarding: optional(
      located(trueOrFalse),
      'for a store with a leader: a replica passes on the requests that it cannot serve, and holds them while it knows no leader. Both replicas pay the CPU time of a request. false: it answers with a redirect (default: false, but true with etcd-client)',
    ),
    forwardingTimeout: optional(
      located(quantity('duration', { min: 1000 })),
      `with forwarding: how long a replica holds a request or waits for its answer, before the caller gets an error (default: ${DEFAULTS.forwardingTimeout.text}; source: ${DEFAULTS.forwardingTimeout.source})`,
    ),
    shards: knownAs(
      'partitions',
      optional(
        located(quantity('integer', { min: 1, max: 1000 })),
        'the number of replica groups on the same nodes, each with its own leader and hash partition of the keys ' +
          '(default: 1)',
      ),
    ),
    nodes: optional(nodesShape, 'the nodes that it runs on; all nodes by default'),
    ...placementFields,
    ...limitFields,
    ...breakerField,
    voters: knownAs(
      'quorum',
      optional(located(nodesShape), 'replicas that vote; by default all of `nodes` that are not learners or spares'),
    ),
    learners: knownAs(
      'observers nonVoters readReplicas',
      optionalPart(nodesShape, 'replicas that follow without a vote'),
    ),
    spares: knownAs(
      'standby',
      optionalPart(
        sparesShape,
        'replicas that are not in the initial membership and wait to be added: their nodes, or their number. With `instances`, that many further nodes are created; otherwise they are the last nodes without another role',
      ),
    ),
    transport: transportField,
    cpu: replicaFields.cpu,
    queueLimit: replicaFields.queueLimit,
    restartInPlace: knownAs(
      'restartPolicy restartAfter',
      optionalPart(
        randomDuration,
        'models a supervisor such as systemd: a replica that the fault `kill` has stopped is restarted after this time, even if the fault was to last longer. A primary that is back before the others detect its failure stays primary (default: a killed replica stays down until the fault ends)',
      ),
    ),
    strictReconfiguration: optional(
      trueOrFalse,
      "refuses membership changes that endanger the quorum, as etcd's strict-reconfig-check does: a new member while a voter is unreachable, the promotion of a learner that has not caught up, and the removal of a voter that the quorum needs. The operator keeps retrying (default: false, but true with the product etcd)",
    ),
    operations: withDefault(
      listOf('a list of operations such as {at: 40s, add-voter: n6}', located(operationShape)),
      { text: '[]', source: 'none' },
      'admin operations: moves to other nodes, membership changes, leadership transfers, restarts and upgrades',
    ),
  });

/** With its protocol or scheme as `consensus`, whichever key named it. */
export const storeShape = (vocabulary: Vocabulary) => {
  const shape = storeRecord(vocabulary);
  /** One variant for each protocol and scheme, since the options depend on it. */
  const schema = (definitions: Definitions): JsonSchema => {
    const base = shape.schema(definitions);
    const { consensus: _, replication: __, ...properties } = base.properties as JsonSchema;
    const variant =
      (key: string) =>
      ({ name, summary, options }: ConsensusProtocol | ReplicationScheme): JsonSchema => ({
        ...base,
        properties: {
          ...properties,
          [key]: withDeclaration(
            { const: name, description: summary },
            { alsoAccepts: [...vocabulary.replication.keys()] },
          ),
          options: { ...record('', parameterFields(options)).schema(definitions), description: `options of ${name}` },
        },
        required: [...((base.required as string[] | undefined) ?? []), key],
      });
    const protocols = [...vocabulary.consensus.values()];
    const schemes = [...vocabulary.replication.values()];
    return {
      anyOf: [...protocols.map(variant('consensus')), ...[...schemes, ...protocols].map(variant('replication'))],
    };
  };
  const decode = (node: TreeNode, reporter: Reporter) => {
    const draft = shape.decode(node, reporter);
    if (node.type !== 'map') return undefined;
    const consensus = entryOf(node, 'consensus');
    const replication = entryOf(node, 'replication');
    if (consensus !== undefined && replication !== undefined) {
      reporter.report(replication.key, messages.onlyOneOf('replication method', 'consensus'));
    } else if (consensus === undefined && replication === undefined) {
      const place = node.key ?? { ...node, end: node.start + 1 };
      const methods = `${consensusShape(vocabulary).what}; or the key "replication", such as primary-backup or quorum`;
      reporter.report(place, messages.missingKey('consensus', node.path, methods));
    }
    const named = draft?.consensus ?? draft?.replication;
    return draft === undefined || named === undefined ? undefined : { ...draft, consensus: named };
  };
  return { what: shape.what, schema, decode };
};

export type StoreDraft = NonNullable<ReturnType<ReturnType<typeof storeShape>['decode']>>;
export type OperationDraft = Decoded<typeof operationShape>;

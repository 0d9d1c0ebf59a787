/** A `services.<name>` of kind replicated-store: a key-value store replicated by a consensus protocol. */

import type { ConsensusProtocol } from '../../../algorithms/consensus/consensus.ts';
import type { ReplicationScheme } from '../../../algorithms/replication/replication.ts';
import {
  RECONFIGURATION_ORDERS,
  type ReconfigurationOrder,
} from '../../../services/replicated-store/reconfiguration/reconfiguration.ts';
import { algorithmName, algorithmShape, parameterFields } from '../../decode/algorithm-shape.ts';
import { listOf } from '../../decode/collections.ts';
import { quantity } from '../../decode/quantity.ts';
import { randomDuration } from '../../decode/random-quantity.ts';
import { optional, record, required, withDefault } from '../../decode/record.ts';
import { choice, references, text } from '../../decode/scalars.ts';
import { type Decoded, type Definitions, type JsonSchema, located, type Shape } from '../../decode/shape.ts';
import { DEFAULTS } from '../../defaults.ts';
import { placementFields } from '../../format/placement-fields.ts';
import { nodesShape, serviceKindField } from '../../format/service-fields.ts';
import { sentences } from '../../messages.ts';
import type { Reporter } from '../../problems/reporter.ts';
import type { Vocabulary } from '../../vocabulary.ts';
import { entryOf, type TreeNode } from '../../yaml/tree.ts';

const oneNode = references('the name of a node');

const ORDERS = Object.keys(RECONFIGURATION_ORDERS) as ReconfigurationOrder[];

const operation = record('an operation such as {at: 40s, add-voter: n6}', {
  at: required(quantity('duration'), 'when, counted from the end of the warm-up'),
  for: optional(quantity('duration'), 'how long the operator insists [until it is carried out]'),
  'add-voter': optional(oneNode, 'a replica gets a vote'),
  'add-learner': optional(oneNode, 'a replica follows without a vote'),
  remove: optional(oneNode, 'a replica leaves'),
  'transfer-leadership': optional(oneNode, 'the leader hands over to this replica'),
  replace: optional(
    record('a membership such as {voters: [n1, n2, n3]}', {
      voters: required(nodesShape, 'who votes from then on'),
      learners: optional(nodesShape, 'who follows without a vote from then on'),
    }),
    'the whole membership at once, by joint consensus',
  ),
  'run-on': optional(
    nodesShape,
    'the store is to run on these nodes, whatever it runs on: it grows, shrinks or moves step by step, replicas are started where they are missing and switched off where they have left',
  ),
  order: withDefault(
    choice('order', ORDERS),
    DEFAULTS.reconfigurationOrder,
    `of run-on. ${ORDERS.map((order) => `${order}: ${RECONFIGURATION_ORDERS[order]}`).join('. ')}`,
  ),
  restart: optional(oneNode, 'the machine restarts in order; one that is down gets the version all the same'),
  version: optional(
    located(text('the name of a version')),
    'with restart: the version of the protocol that the replica runs from then on, such as raft-2 [the one that it has]',
  ),
  finalize: optional(
    located(text('the name of a version')),
    'as soon as all replicas run this version, what earlier ones cannot read is written, and nobody can go back',
  ),
});

const cpu = record('CPU costs: request, message', {
  request: withDefault(randomDuration, DEFAULTS.requestCost, 'CPU time for a client request, on any core'),
  message: withDefault(randomDuration, DEFAULTS.messageCost, 'CPU time for a message between replicas, one at a time'),
});

/** Any value: decoded once the protocol is known. */
const later: Shape<TreeNode> = { what: 'options', schema: () => ({ type: 'object' }), decode: (node) => node };

const consensusShape = (vocabulary: Vocabulary) =>
  algorithmName('consensus protocol', [...vocabulary.consensus.keys()]);

export const storeRecord = (vocabulary: Vocabulary) =>
  record('a service such as {kind: replicated-store, consensus: raft}', {
    kind: serviceKindField('replicated-store', 'a key-value store replicated by a consensus protocol'),
    consensus: optional(
      consensusShape(vocabulary),
      'the consensus protocol that replicates it; either this or `replication` is needed',
    ),
    replication: optional(
      algorithmName('way to replicate', [...vocabulary.replication.keys(), ...vocabulary.consensus.keys()]),
      'how its copies are kept: by a replication scheme, or by a consensus protocol',
    ),
    options: optional(later, 'options of the protocol or scheme'),
    configuration: optional(
      references('the name of a replicated store'),
      'who keeps track of who belongs to the store, for schemes that need it [a service that does not fail]',
    ),
    stateMachine: optional(
      algorithmShape('state machine', vocabulary.stateMachines),
      'what applies the log, with its sessions [key-value]',
    ),
    clientLibrary: optional(
      algorithmShape('client library', vocabulary.clientLibraries),
      'how its clients ask: whom, when again, and in which session [session-client]',
    ),
    shards: optional(
      located(quantity('integer', { min: 1, max: 1000 })),
      'groups of replicas on the same machines, each with a leader and a part of the keys of its own, by hash [1]',
    ),
    nodes: optional(nodesShape, 'where it runs; all nodes by default'),
    ...placementFields,
    voters: optional(
      located(nodesShape),
      'replicas that vote; by default all of `nodes` that are not learners or spares',
    ),
    learners: optional(nodesShape, 'replicas that follow without a vote'),
    spares: optional(nodesShape, 'replicas outside the first membership, waiting to be added'),
    transport: withDefault(
      choice('transport', ['stream', 'datagram']),
      DEFAULTS.transport,
      'stream: in order, like TCP. datagram: may be lost, duplicated, reordered',
    ),
    cpu: withDefault(cpu, { text: '{}', source: 'see its keys' }, 'what work costs'),
    queueLimit: withDefault(
      quantity('integer', { min: 1, max: 1e9 }),
      DEFAULTS.queueLimit,
      'requests that may wait for the CPU before more are refused',
    ),
    operations: withDefault(
      listOf('a list of operations such as {at: 40s, add-voter: n6}', located(operation)),
      { text: '[]', source: 'none' },
      'orders from an operator: where the store is to run, single changes of its membership, leadership transfers, restarts and upgrades',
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
          [key]: { const: name, description: summary },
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
    const [consensus, replication] = [entryOf(node, 'consensus'), entryOf(node, 'replication')];
    if (consensus !== undefined && replication !== undefined) {
      reporter.report(replication.key, sentences.onlyOneOf('way to replicate', 'consensus'));
    } else if (consensus === undefined && replication === undefined) {
      const place = node.key ?? { ...node, end: node.start + 1 };
      reporter.report(place, sentences.missingKey('consensus', node.path, consensusShape(vocabulary).what));
    }
    const named = draft?.consensus ?? draft?.replication;
    return draft === undefined || named === undefined ? undefined : { ...draft, consensus: named };
  };
  return { what: shape.what, schema, decode };
};

export type StoreDraft = NonNullable<ReturnType<ReturnType<typeof storeShape>['decode']>>;
export type OperationDraft = Decoded<typeof operation>;

/** A key-value store replicated by a consensus protocol. */

import type { NodePlan } from '../../../engine/cluster/topology.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import { printRecord, Resolved, resolved } from '../../../scenario/decode/record.ts';
import { nodeList } from '../../../scenario/print/node-list.ts';
import { printParameters } from '../../../scenario/print/print-algorithm.ts';
import { printText } from '../../../scenario/print/print-text.ts';
import { type Mapping, mapping, same, unlessEmpty } from '../../../scenario/print/yaml-layout.ts';
import type { PrintContext } from '../../../scenario/service-format.ts';
import type { ReplicatedStoreSpec, ServiceOperation } from '../store-spec.ts';
import { defaultForwardingTimeout } from './compile-forwarding.ts';
import { printFailoverTimeout, printSentinels } from './sentinels.ts';
import { operationShape, storeRecord } from './store-shape.ts';

const printOperation = (operation: ServiceOperation, servers: readonly NodePlan[]): Mapping => {
  const list = (ids: readonly NodeId[]) => new Resolved(ids.length === 0 ? undefined : nodeList(ids, servers));
  const subject = (): unknown => {
    if (operation.type === 'run-on') return list(operation.nodes);
    if (operation.type === 'finalize') return operation.version;
    if (operation.type !== 'replace') return servers[operation.node].name;
    return { voters: new Resolved(nodeList(operation.voters, servers)), learners: list(operation.learners) };
  };
  const unused = operation.type === 'restart' ? { for: undefined } : { version: undefined };
  return printRecord(operationShape, { ...operation, ...unused, [operation.type]: subject() });
};

/** RangeError if the vocabulary does not know its protocol or state machine. */
export const printStore = (
  service: ReplicatedStoreSpec,
  { servers, scope, vocabulary, varied = [] }: PrintContext,
): Mapping => {
  const {
    kind,
    name,
    consensus: method,
    configuration,
    sentinels,
    forwarding,
    options,
    voters,
    learners,
    spares,
    operations,
    ...keys
  } = service;
  const { consensus, replication } = vocabulary;
  const protocol = consensus.get(method) ?? replication.get(method);
  if (protocol === undefined) throw new RangeError(`there is no consensus protocol or replication scheme ${method}`);
  const list = (ids: readonly NodeId[]) => (ids.length === 0 ? undefined : nodeList(ids, servers));
  const others = scope.map(({ id }) => id).filter((id) => !learners.includes(id) && !spares.includes(id));
  const isVaried = (key: string): boolean => varied.includes(`services.${name}.${key}`);
  const printsNodes = isVaried('nodes') && learners.length + spares.length === 0;
  return mapping(
    ['kind', kind],
    [consensus.has(method) && !isVaried('replication') ? 'consensus' : 'replication', printText(method)],
    ['configuration', configuration && printText(configuration)],
    ['options', unlessEmpty(mapping(...printParameters(protocol.options, options)))],
    ...printRecord(storeRecord(vocabulary), {
      ...keys,
      ...resolved([
        [printsNodes ? 'nodes' : 'voters', same(voters, others) ? undefined : nodeList(voters, servers)],
        ['sentinels', printSentinels(service, servers)],
        ['sentinelQuorum', sentinels && String(sentinels.quorum)],
        ['sentinelFailoverTimeout', printFailoverTimeout(service)],
        ['learners', list(learners)],
        ['spares', list(spares)],
      ]),
      forwarding: forwarding && true,
      forwardingTimeout: forwarding?.timeout === defaultForwardingTimeout().value ? undefined : forwarding?.timeout,
      cpu: { request: service.requestCost, message: service.messageCost, receive: service.receiveCost },
    }).fields,
    [
      'operations',
      operations.length === 0 ? undefined : { rows: operations.map((one) => printOperation(one, servers)) },
    ],
  );
};

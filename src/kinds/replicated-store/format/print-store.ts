/** A key-value store replicated by a consensus protocol. */

import type { NodePlan } from '../../../cluster/topology.ts';
import type { NodeId } from '../../../kernel/observation.ts';
import { DEFAULTS } from '../../../scenario/defaults.ts';
import { nodeList } from '../../../scenario/print/node-list.ts';
import { printAlgorithm, printParameters } from '../../../scenario/print/print-algorithm.ts';
import { printDistribution } from '../../../scenario/print/print-distribution.ts';
import { printQuantity } from '../../../scenario/print/print-quantity.ts';
import { printText } from '../../../scenario/print/print-text.ts';
import { differing, type Mapping, mapping, same, unlessEmpty } from '../../../scenario/print/yaml-layout.ts';
import type { PrintContext } from '../../../scenario/service-format.ts';
import type { ReplicatedStoreSpec, ServiceOperation } from '../store-spec.ts';

const printOperation = (operation: ServiceOperation, servers: readonly NodePlan[]): Mapping => {
  const at = printQuantity('duration', operation.at);
  const insists = operation.for === undefined ? undefined : printQuantity('duration', operation.for);
  if (operation.type === 'run-on') {
    const { nodes, order } = operation;
    const written = order === DEFAULTS.reconfigurationOrder.text ? undefined : order;
    return mapping(['at', at], ['for', insists], ['run-on', nodeList(nodes, servers)], ['order', written]);
  }
  if (operation.type === 'finalize') {
    return mapping(['at', at], ['for', insists], ['finalize', printText(operation.version)]);
  }
  if (operation.type === 'restart') {
    const { node, version } = operation;
    return mapping(['at', at], ['restart', servers[node].name], ['version', version && printText(version)]);
  }
  if (operation.type !== 'replace') {
    return mapping(['at', at], ['for', insists], [operation.type, servers[operation.node].name]);
  }
  const { voters, learners } = operation;
  const membership = mapping(
    ['voters', nodeList(voters, servers)],
    ['learners', learners.length === 0 ? undefined : nodeList(learners, servers)],
  );
  return mapping(['at', at], ['for', insists], ['replace', membership]);
};

/** RangeError if the vocabulary does not know its protocol or state machine. */
export const printStore = (
  service: ReplicatedStoreSpec,
  standard: ReplicatedStoreSpec,
  { servers, scope, vocabulary, varied = [] }: PrintContext,
): Mapping => {
  const { consensus, replication, stateMachines, clientLibraries } = vocabulary;
  const protocol = consensus.get(service.consensus) ?? replication.get(service.consensus);
  if (protocol === undefined)
    throw new RangeError(`there is no consensus protocol or replication scheme ${service.consensus}`);
  const { stateMachine, clientLibrary, voters, learners, spares, operations } = service;
  const list = (ids: readonly NodeId[]) => (ids.length === 0 ? undefined : nodeList(ids, servers));
  const others = scope.map(({ id }) => id).filter((id) => !learners.includes(id) && !spares.includes(id));
  const isVaried = (key: string): boolean => varied.includes(`services.${service.name}.${key}`);
  const printsNodes = isVaried('nodes') && learners.length + spares.length === 0;
  const cpu = mapping(
    ['request', differing(service.requestCost, standard.requestCost, printDistribution)],
    ['message', differing(service.messageCost, standard.messageCost, printDistribution)],
  );
  return mapping(
    ['kind', service.kind],
    [
      consensus.has(service.consensus) && !isVaried('replication') ? 'consensus' : 'replication',
      printText(service.consensus),
    ],
    ['configuration', service.configuration && printText(service.configuration)],
    ['options', unlessEmpty(mapping(...printParameters(protocol.options, service.options)))],
    [
      'stateMachine',
      stateMachine && printAlgorithm('state machine', stateMachine.name, stateMachine.options, stateMachines),
    ],
    [
      'clientLibrary',
      clientLibrary && printAlgorithm('client library', clientLibrary.name, clientLibrary.options, clientLibraries),
    ],
    ['shards', service.shards === undefined ? undefined : String(service.shards)],
    [printsNodes ? 'nodes' : 'voters', same(voters, others) ? undefined : nodeList(voters, servers)],
    ['learners', list(learners)],
    ['spares', list(spares)],
    ['transport', differing(service.transport, standard.transport, String)],
    ['cpu', unlessEmpty(cpu)],
    ['queueLimit', differing(service.queueLimit, standard.queueLimit, String)],
    ['restartInPlace', service.restartInPlace && printDistribution(service.restartInPlace)],
    [
      'operations',
      operations.length === 0 ? undefined : { rows: operations.map((one) => printOperation(one, servers)) },
    ],
  );
};

/** Whether the replicas of a store forward requests, and the checks of a client library that relies on that. */
import { type EtcdClientOptions, etcdClient, namedEndpoints } from '../../../algorithms/client-library/etcd-client.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import type { DraftOf, ServiceContext } from '../../../scenario/compile/service-context.ts';
import { duration } from '../../../scenario/decode/quantity.ts';
import { decodeDefault } from '../../../scenario/decode/record.ts';
import { DEFAULTS } from '../../../scenario/defaults.ts';
import { nodeAt } from '../../../scenario/products/place-keys.ts';
import type { ForwardingSpec } from '../store-spec.ts';
import { storeMessages } from './messages.ts';
import type { StoreDraft } from './store-shape.ts';

type StoreEntry = Pick<DraftOf<StoreDraft>, 'name' | 'draft'>;

export const defaultForwardingTimeout = decodeDefault(duration, DEFAULTS.forwardingTimeout.text);

export function compileForwarding(
  { name, draft }: StoreEntry,
  { vocabulary, reporter }: ServiceContext,
): ForwardingSpec | undefined {
  const { forwarding, forwardingTimeout, clientLibrary, consensus } = draft;
  const library = clientLibrary && vocabulary.clientLibraries.get(clientLibrary.value.name);
  const needing = library?.needsForwarding ? clientLibrary : undefined;
  const cause = forwarding?.value === true ? forwarding : needing;
  if (cause === undefined) {
    if (forwardingTimeout !== undefined && forwarding === undefined)
      reporter.warn(forwardingTimeout.node, storeMessages.forwardsNothing(name));
    return undefined;
  }
  const scheme = vocabulary.replication.get(consensus);
  if (scheme?.writesNeed !== undefined || scheme?.ordersByDependencies)
    reporter.report(cause.node, storeMessages.hasNoLeader(consensus));
  else if (needing !== undefined && forwarding?.value === false)
    reporter.report(forwarding.node, storeMessages.needsForwarding(needing.value.name));
  return { timeout: forwardingTimeout?.value ?? defaultForwardingTimeout().value };
}

/** `replicas`: every node on which the store may run. */
export function checkEndpoints(
  { name, draft: { clientLibrary } }: StoreEntry,
  replicas: readonly NodeId[],
  { places, reporter }: ServiceContext,
): void {
  if (clientLibrary?.value.name !== etcdClient.name) return;
  const endpoints = namedEndpoints(clientLibrary.value.options as EtcdClientOptions);
  const known = replicas.map((node) => places.nodes[node].name);
  const unknown = endpoints?.length === 0 ? '' : endpoints?.find((endpoint) => !known.includes(endpoint));
  if (unknown === undefined) return;
  const place = nodeAt(clientLibrary.node, `${etcdClient.name}.endpoints`) ?? clientLibrary.node;
  reporter.report(place, storeMessages.notAnEndpoint(unknown, name, known));
}

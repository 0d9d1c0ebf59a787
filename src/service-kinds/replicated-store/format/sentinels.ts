/** The key `sentinels` of a replicated store: `replicas`, a number of nodes of their own, or any other nodes. */

import { sentinelsNeeded } from '../../../algorithms/replication/configuration/sentinel-election.ts';
import { primaryBackup } from '../../../algorithms/replication/primary-backup/primary-backup.ts';
import type { NodePlan } from '../../../engine/cluster/topology.ts';
import type { NodeId } from '../../../engine/kernel/observation.ts';
import type { DraftOf, ServiceContext } from '../../../scenario/compile/service-context.ts';
import { selectNodes } from '../../../scenario/compile/topology-index.ts';
import { messages } from '../../../scenario/messages.ts';
import { nodeList } from '../../../scenario/print/node-list.ts';
import { printQuantity } from '../../../scenario/print/print-quantity.ts';
import { same } from '../../../scenario/print/yaml-layout.ts';
import type { ReplicatedStoreSpec, SentinelsSpec } from '../store-spec.ts';
import { storeMessages } from './messages.ts';
import type { StoreDraft } from './store-shape.ts';

const WITH_REPLICAS = 'replicas';

/** Every Sentinel asks all others, so the messages of a failover grow with the square of their number. */
const SENTINELS_MAX = 100;

const ownerOf = (store: string): string => `${store}-sentinel`;

const onlyWord = ({ sentinels }: StoreDraft): string | undefined =>
  sentinels?.value.length === 1 ? sentinels.value[0].text : undefined;

/** For `sentinels: 3`. */
export function ownSentinelNodes(store: string, draft: StoreDraft): { owner: string; count: number } | undefined {
  const word = onlyWord(draft) ?? '';
  return /^\d+$/.test(word) ? { owner: ownerOf(store), count: Math.min(Number(word), SENTINELS_MAX + 1) } : undefined;
}

export function compileSentinels(
  { name, draft }: Pick<DraftOf<StoreDraft>, 'name' | 'draft'>,
  voters: readonly NodeId[],
  { places, reporter }: ServiceContext,
): SentinelsSpec | undefined {
  const { sentinels, sentinelQuorum, sentinelFailoverTimeout } = draft;
  if (sentinels === undefined) {
    for (const [key, value] of Object.entries({ sentinelQuorum, sentinelFailoverTimeout }))
      if (value !== undefined) reporter.report(value.node, storeMessages.onlyBeside(key, 'sentinels'));
    return undefined;
  }
  if (draft.consensus !== primaryBackup.name || draft.configuration !== undefined)
    return reporter.report(sentinels.node, storeMessages.takesNoSentinels(name));

  const problems = reporter.problems.length;
  const select = (): readonly NodeId[] => {
    if (onlyWord(draft) === WITH_REPLICAS) return voters;
    if (ownSentinelNodes(name, draft) === undefined) return selectNodes(sentinels.value, places, reporter);
    return places.nodes.filter(({ owner }) => owner === ownerOf(name)).map(({ id }) => id);
  };
  const nodes = select();
  if (reporter.problems.length > problems || voters.length === 0) return undefined;
  if (nodes.length === 0) return reporter.report(sentinels.node, messages.emptySelection(`the Sentinels of ${name}`));
  if (nodes.length > SENTINELS_MAX) return reporter.report(sentinels.node, storeMessages.manySentinels(SENTINELS_MAX));

  const quorum = sentinelQuorum?.value ?? sentinelsNeeded(nodes.length, 1);
  const needed = sentinelsNeeded(nodes.length, quorum);
  const left = nodes.length - Number(voters.some((voter) => nodes.includes(voter)));
  if (voters.length > 1 && left < needed)
    reporter.warn((sentinelQuorum ?? sentinels).node, storeMessages.tooFewSentinels(name, nodes.length, needed));
  return { nodes, quorum, ...(sentinelFailoverTimeout && { failoverTimeout: sentinelFailoverTimeout.value }) };
}

export function printSentinels({ name, voters, sentinels }: ReplicatedStoreSpec, servers: readonly NodePlan[]) {
  if (sentinels === undefined) return undefined;
  const { nodes } = sentinels;
  if (same(nodes, voters)) return WITH_REPLICAS;
  return servers[nodes[0]].owner === ownerOf(name) ? String(nodes.length) : nodeList(nodes, servers);
}

export const printFailoverTimeout = ({ sentinels }: ReplicatedStoreSpec): string | undefined =>
  sentinels?.failoverTimeout === undefined ? undefined : printQuantity('duration', sentinels.failoverTimeout);

/** Finds a misspelt kind of message in a fault, which would otherwise match nothing. */
import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { replicationSchemes } from '../../algorithms/replication/registry.ts';
import { addedNames } from '../../core/add-to-registry.ts';
import { nearestName } from '../../core/nearest-name.ts';
import { messages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import { nodeAt, scalarsIn } from '../yaml/paths.ts';
import { isNothing, type TreeNode } from '../yaml/tree.ts';

/** The built-in kinds that no protocol declares, by their prefix. A test compares them with the source. */
const UNDECLARED: Readonly<Record<string, string>> = {
  batch: 'finished heartbeat hello noted reset start stop',
  configuration: 'get is propose release',
  'control-plane': 'heartbeat',
  detector: 'gossip gossip-reply heartbeat heartbeat-reply',
  files: 'read reply write',
  group: 'beacon fail-over hand-over heard inquire join leave ping pong position resign shutdown stopping',
  log: 'append appended copied copy',
  pool: 'cancel health-check healthy idle load-probe load-report request response unhealthy',
  quorum: 'compare differ exchange found offer ping pong pull read request write written',
  raft: 'install-bare-snapshot',
  range:
    'adopted copy create destroy get-progress get-table handoff heartbeat intend ping pong progress release settled silent table ' +
    'transfer wrong-range',
  sentinel: 'ask opinion',
  storage: 'write',
  store: 'gone ping pong request response role role-check watch',
  swim: 'ack exchange gossip nack ping ping-request',
  tcp: 'accept connect data end reset',
  tls: 'alert client-hello finished server-finished server-hello',
  version: 'is query',
};

export const knownMessageKinds = (): string[] => [
  ...[...consensusProtocols.values(), ...replicationSchemes.values()].flatMap((protocol) => protocol.messages ?? []),
  ...Object.entries(UNDECLARED).flatMap(([prefix, names]) => names.split(' ').map((name) => `${prefix}/${name}`)),
];

/** The code of a plug-in may send any kind. */
function namesPlugin(node: TreeNode): boolean {
  if (node.type !== 'map') return node.type === 'list' ? node.items.some(namesPlugin) : addedNames.has(node.text);
  return node.entries.some(({ key, value }) => addedNames.has(key.text) || namesPlugin(value));
}

/** A kind of a plug-in, or one unlike any known kind, is left to the warning about a fault that touched nothing, which knows the kinds that were sent. */
export function checkMessageKinds(tree: TreeNode, reporter: Reporter): void {
  const faults = nodeAt(tree, ['faults']);
  const written = (faults?.type === 'list' ? faults.items : []).flatMap((fault) =>
    scalarsIn(nodeAt(fault, ['messages'])),
  );
  if (written.length === 0 || namesPlugin(tree)) return;
  const known = knownMessageKinds();
  for (const node of written) {
    if (known.includes(node.text) || isNothing(node)) continue;
    const ofPrefix = known.filter((kind) => kind.startsWith(`${node.text.split('/')[0]}/`));
    const withPrefix = known.filter((kind) => kind.endsWith(`/${node.text}`));
    const nearest = withPrefix.length > 0 ? undefined : nearestName(node.text, known);
    const listed = withPrefix.length > 0 ? withPrefix : ofPrefix;
    if (nearest === undefined && listed.length === 0) continue;
    reporter.report(node, messages.unknownName('kind of message', node.text, nearest, listed));
  }
}

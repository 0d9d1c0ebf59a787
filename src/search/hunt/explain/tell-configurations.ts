/** For schemes with a configuration service: its epochs, who takes over, and with which logs replicas join. */
import type { ConfigurationMessage } from '../../../algorithms/replication/configuration/configuration.ts';
import type { GroupMessage } from '../../../algorithms/replication/configuration/group-contract.ts';
import { listed } from '../../../core/list-text.ts';
import type { NodeId, Observation } from '../../../engine/kernel/observation.ts';
import { nameOf, ofKind, processNames, type RecordedRun } from './recorded-run.ts';
import type { TraceLine } from './trace-line.ts';

export const hasEpochs = (run: RecordedRun): boolean =>
  ofKind(run, 'message').some(({ message }) => message.kind === 'configuration/is');

export function tellConfigurations(run: RecordedRun): TraceLine[] {
  const who = processNames(run);
  const told = new Set<string>();
  let epoch = 0;
  const once = (about: Observation, node: NodeId, text: string, fact = text): TraceLine[] => {
    if (told.has(fact)) return [];
    told.add(fact);
    return [{ time: about.time, about, node, subject: 'election', text, routine: false }];
  };
  return run.observations.flatMap((about): TraceLine[] => {
    if (about.kind === 'protocol' && about.event.type === 'takeover') {
      const { term, index } = about.event;
      if (index === 0 && epoch <= 1) return [];
      return once(
        about,
        about.node,
        `${nameOf(run, about.node)} takes over in term ${term} with its entries up to ${index}`,
      );
    }
    if (about.kind !== 'message' || about.type !== 'send') return [];
    const message = about.message as ConfigurationMessage | GroupMessage;
    if (message.kind === 'configuration/is' && message.configuration.epoch > epoch) {
      const { members, by } = message.configuration;
      epoch = message.configuration.epoch;
      const text = `epoch ${epoch} is in force, with ${listed(members.map(who))}, as ${who(by)} proposed`;
      return once(about, about.fromNode, text);
    }
    if (message.kind !== 'group/join' && message.kind !== 'group/position') return [];
    const { index, term } = message.position;
    const life = message.kind === 'group/join' ? message.life : message.epoch;
    // A joining replica with an empty log has nothing that it could keep or lose.
    if (index === 0 && message.kind === 'group/join') return [];
    const what =
      message.kind === 'group/join' ? `asks ${who(about.to)} to let it join` : 'reports its position for a failover';
    const log = index === 0 ? 'is empty' : `ends at entry ${index} of term ${term}`;
    const text = `${who(about.from)} ${what} in epoch ${message.epoch}: its log ${log}`;
    return once(about, about.fromNode, text, `${message.kind}/${about.from}/${life}/${index}/${term}`);
  });
}

/** In a run with epochs, `tellConfigurations` tells each configuration once, and not for each replica that learns it. */
export function withoutRepeatedConfigurations(run: RecordedRun, lines: readonly TraceLine[]): readonly TraceLine[] {
  if (!hasEpochs(run)) return lines;
  return lines.filter(({ about }) => about?.kind !== 'protocol' || about.event.type !== 'membership');
}

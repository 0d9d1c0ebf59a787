/** For a quorum store: the version stamps of the keys in question, where each version went, and which versions reads found. */
import type { KeyEntry, QuorumMessage } from '../../../algorithms/replication/quorum/messages.ts';
import type { Version } from '../../../algorithms/replication/quorum/versions.ts';
import { listed } from '../../../core/list-text.ts';
import { SECOND } from '../../../core/time.ts';
import type { MessageObservation, NodeId } from '../../../engine/kernel/observation.ts';
import { nameOf, ofKind, processNames, type RecordedRun } from './recorded-run.ts';
import { watchHandoffs } from './tell-handoffs.ts';
import { isKeyInQuestion } from './tell-operations.ts';
import type { TraceLine } from './trace-line.ts';

export function tellVersions(run: RecordedRun): TraceLine[] {
  const who = processNames(run);
  const isTold = isKeyInQuestion(run);
  /** The keys of replica reads, by coordinator and token. */
  const reads = new Map<string, string>();
  const writers: number[] = [];
  const told = new Set<string>();
  const isNew = (fact: string): boolean => !told.has(fact) && told.add(fact).has(fact);
  const line = (about: MessageObservation, node: NodeId, text: string): TraceLine[] => [
    { time: about.time, about, node, subject: 'log', text: `${nameOf(run, node)} ${text}`, routine: false },
  ];
  const tellEntries = (about: MessageObservation, entries: readonly KeyEntry[], how: string): TraceLine[] =>
    entries.flatMap(([key, versions]) => {
      const content = `${key} = ${describeVersions(versions, writers)}`;
      if (!isTold(key) || !isNew(`${about.type}/${about.type === 'send' ? about.from : about.to}/${content}/${how}`))
        return [];
      if (about.type === 'deliver')
        return line(about, about.toNode, `receives ${content} from ${who(about.from)}${how}`);
      return isNew(content) ? line(about, about.fromNode, `sends out ${content}`) : [];
    });
  const tellHandoff = watchHandoffs(run, isTold, (versions) => describeVersions(versions, writers));
  return ofKind(run, 'message').flatMap((about): TraceLine[] => {
    const message = about.message as QuorumMessage;
    if (about.type === 'drop') return [];
    const handoff = tellHandoff(about);
    if (handoff.length > 0) return handoff;
    switch (message.kind) {
      case 'quorum/write': {
        if (message.home !== undefined)
          return tellEntries(about, message.entries, `, as a hint for ${who(message.home)}`);
        return tellEntries(about, message.entries, '');
      }
      case 'quorum/exchange':
        return tellEntries(about, message.entries, ', by anti-entropy');
      case 'quorum/read':
        reads.set(`${about.from}/${message.token}`, message.key);
        return [];
      case 'quorum/found': {
        const key = reads.get(`${about.to}/${message.token}`);
        if (about.type !== 'deliver' || key === undefined || !isTold(key)) return [];
        return line(
          about,
          about.toNode,
          `learns that ${who(about.from)} has ${key} = ${describeVersions(message.versions, writers)}`,
        );
      }
      default:
        return [];
    }
  });
}

/**
 * `7 [stamp 1.203114 of writer 2]`; siblings also have their version vectors. A replica takes a new writer id after a crash.
 * `writers` collects the ids, which are numbered in the order of their appearance.
 */
function describeVersions(versions: readonly Version[], writers: number[]): string {
  const stamp = (writer: number, time: number): string =>
    `${(time / SECOND).toFixed(6)} of writer ${writers.indexOf(writer) + 1 || writers.push(writer)}`;
  const described = versions.map(({ value, deleted, writer, time, vector = new Map<number, number>() }) => {
    const others = [...vector].filter(([other]) => other !== writer).map(([other, last]) => stamp(other, last));
    const after = others.length === 0 ? '' : `, after ${listed(others)}`;
    return `${deleted ? 'a tombstone' : JSON.stringify(value)} [stamp ${stamp(writer, time)}${after}]`;
  });
  return described.length === 0 ? 'nothing' : listed(described);
}

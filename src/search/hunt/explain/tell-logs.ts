/** The trace lines of the entries that a violation is about, of snapshots and of the membership. */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { listed } from '../../../core/list-text.ts';
import { disputedEntries } from './disputed-entries.ts';
import { type LogChange, logHistory, sameEntry } from './log-history.ts';
import { nameOf, ofKind, processNames, type RecordedRun, termName } from './recorded-run.ts';
import { describeMessage } from './tell-messages.ts';
import { describeCall } from './tell-operations.ts';
import type { TraceLine } from './trace-line.ts';

/** Only the first disputed entries are traced, because they show what went wrong. */
const ENTRIES_TOLD = 2;

export function tellLogs(run: RecordedRun): TraceLine[] {
  const history = logHistory(run);
  const disputed = disputedEntries(run, history).slice(0, ENTRIES_TOLD);
  const calls = contents(run);
  const entry = ({ index, entry: { term } }: Pick<LogChange, 'index' | 'entry'>): string => {
    const call = calls.get(`${index}/${term}`);
    return `entry ${index} of ${termName(run, term)}${call === undefined ? '' : ` (${call})`}`;
  };
  const line = ({ about }: LogChange, text: string, routine: boolean): TraceLine[] => {
    const { time, node } = about;
    return [{ time, about, node, subject: 'log', text: `${nameOf(run, node)} ${text}`, routine }];
  };
  const agreed = new Map<number, LogChange>();
  /** The loss of a committed entry is the cause of most violations that follow, so the line names the message that led to it. */
  const despiteCommit = ({ about, index, entry: lost }: LogChange): string => {
    const commit = agreed.get(index);
    if (commit === undefined || commit.about.time > about.time || !sameEntry(commit.entry, lost)) return '';
    const place = run.observations.indexOf(about);
    const arrival = run.observations.findLast(
      (other, at) => at < place && other.kind === 'message' && other.type === 'deliver' && other.toNode === about.node,
    );
    const cause =
      arrival?.kind === 'message' && arrival.time === about.time ? `, on ${describeMessage(run, arrival)}` : '';
    return `${cause}, though ${nameOf(run, commit.about.node)} has committed it`;
  };
  const tell = (change: LogChange): TraceLine[] => {
    const { type, index, before } = change;
    if (type === 'appended') return line(change, `appends ${entry(change)}`, true);
    if (type === 'removed') return line(change, `drops ${entry(change)}${despiteCommit(change)}`, false);
    if (type === 'replaced') {
      const old = entry({ index, entry: before ?? change.entry });
      return line(change, `replaces ${old} by one of ${termName(run, change.entry.term)}`, false);
    }
    const first = getOrCreate(agreed, index, () => change);
    const verb = type === 'applied' ? 'applies' : 'commits:';
    if (!sameEntry(first.entry, change.entry)) {
      const other = `where ${nameOf(run, first.about.node)} has one of ${termName(run, first.entry.term)}`;
      return line(change, `${verb} ${entry(change)}, ${other}`, false);
    }
    // What is applied was committed: told once.
    return type === 'applied' ? [] : line(change, `${verb} ${entry(change)}`, false);
  };
  return [...history.filter(({ index }) => disputed.includes(index)).flatMap(tell), ...tellMembership(run)];
}

/** What entries hold, by `index/term`: the call of a client, or at least the command by the name that violations use. */
function contents(run: RecordedRun): ReadonlyMap<string, string> {
  const commands = ofKind(run, 'apply').flatMap(({ index, term, command }): [string, string][] =>
    command === undefined ? [] : [[`${index}/${term}`, `command ${command}`]],
  );
  const calls = ofKind(run, 'operation').flatMap((operation): [string, string][] => {
    const { position, node } = operation;
    const call = `${nameOf(run, node)}'s ${describeCall(operation)}`;
    return position === undefined ? [] : [[`${position.index}/${position.term}`, call]];
  });
  return new Map([...commands, ...calls]);
}

function tellMembership(run: RecordedRun): TraceLine[] {
  const who = processNames(run);
  const told = new Set<string>();
  let first = true;
  return ofKind(run, 'protocol').flatMap((about): TraceLine[] => {
    const { time, node, event } = about;
    const line = (text: string, routine: boolean): TraceLine[] => [
      { time, about, node, subject: 'log', text: `${nameOf(run, node)} ${text}`, routine },
    ];
    if (event.type === 'membership') {
      const { index, membership, committed } = event;
      const { voters, outgoing, learners } = membership;
      const text = `voters ${listed(voters.map(who))}${outgoing.length === 0 ? '' : ` jointly with ${listed(outgoing.map(who))}`}${learners.length === 0 ? '' : `, learners ${listed(learners.map(who))}`}`;
      const key = `${node}/${index}/${text}/${committed}`;
      if (told.has(key) || (first && index === 0)) return [];
      first = false;
      told.add(key);
      return line(
        `${committed ? 'knows as committed' : 'adopts'} the configuration of entry ${index}: ${text}`,
        committed,
      );
    }
    if (event.type !== 'snapshot') return [];
    const { action, index, term, peer } = event;
    const verb = { taken: 'takes a snapshot', sent: 'sends its snapshot', installed: 'installs a snapshot' }[action];
    const to = peer === undefined || action !== 'sent' ? '' : ` to ${who(peer)}`;
    return line(`${verb} of everything up to entry ${index} (${termName(run, term)})${to}`, action === 'taken');
  });
}

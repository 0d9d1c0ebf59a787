/** Who stood, who voted for whom, who led: with what each replica had promised before. */
import type { ProcessId } from '../../../algorithms/environment.ts';
import type { ProtocolEvent } from '../../../algorithms/protocol-event.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import { listed } from '../../../core/list-text.ts';
import type { Micros } from '../../../core/time.ts';
import type {
  GroundsObservation,
  MessageObservation,
  NodeId,
  ProtocolObservation,
} from '../../../engine/kernel/observation.ts';
import { nameOf, ofKind, processNames, type RecordedRun, termName } from './recorded-run.ts';
import { describeMessage, termOf } from './tell-messages.ts';
import { type ElectionStep, formatInstant, type TraceLine } from './trace-line.ts';
import {
  hasVotedFor,
  newVoteRecord,
  noteCrash,
  noteLoss,
  sinceWhen,
  type VoteRecord,
  voteForAnother,
} from './vote-record.ts';

/** What is known when the next event is told. */
interface Known {
  readonly run: RecordedRun;
  readonly who: (process: ProcessId) => string;
  readonly records: Map<NodeId, VoteRecord>;
  readonly roles: Map<NodeId, string>;
  readonly leaders: Map<number, { readonly node: NodeId; readonly time: Micros }[]>;
  /** The candidacies that received a vote, as `term/process`. */
  readonly noticed: ReadonlySet<string>;
  /** What arrived last at each machine since it started. */
  readonly arrivals: Map<NodeId, MessageObservation>;
}

/** What a replica does, as a predicate. */
interface Told extends Partial<Pick<ElectionStep, 'isIrregular' | 'brokenPromise'>> {
  readonly text: string;
}

const recordOf = ({ records }: Known, node: NodeId): VoteRecord => getOrCreate(records, node, newVoteRecord);

/** Each store has terms and votes of its own, also where stores share nodes. */
export function tellElections(run: RecordedRun): TraceLine[] {
  const stores = new Set(ofKind(run, 'protocol').map(({ service }) => service));
  const order = new Map(stores.size > 1 ? run.observations.map((observation, at) => [observation, at]) : []);
  const positionOf = ({ about }: TraceLine): number => (about && order.get(about)) ?? 0;
  return [...stores].flatMap((store) => tellElectionsOf(run, store)).sort((a, b) => positionOf(a) - positionOf(b));
}

function tellElectionsOf(run: RecordedRun, store: string): TraceLine[] {
  const known: Known = {
    run,
    who: processNames(run),
    records: new Map(),
    roles: new Map(),
    leaders: new Map(),
    noticed: new Set(ofKind(run, 'protocol').flatMap(({ event }) => votedFor(event))),
    arrivals: new Map(),
  };
  return run.observations.flatMap((observation): TraceLine[] => {
    if (observation.kind === 'disk') noteLoss(recordOf(known, observation.node), observation);
    else if (observation.kind === 'message') {
      if (observation.type === 'deliver') known.arrivals.set(observation.toNode, observation);
    } else if (observation.kind === 'node') {
      const { node, time, change } = observation;
      if (change === 'crash') noteCrash(recordOf(known, node), time);
      if (change === 'pause' || change === 'resume') return [];
      known.roles.delete(node);
      known.arrivals.delete(node);
    } else if (observation.kind === 'protocol' && observation.service === store) return tellEvent(known, observation);
    else if (observation.kind === 'grounds' && observation.service === store) return tellReports(known, observation);
    return [];
  });
}

/** What the promises reported to a new leader. They report nothing where a value is about to be lost. */
function tellReports({ run, who, records }: Known, about: GroundsObservation): TraceLine[] {
  const { time, node, grounds } = about;
  if (grounds.of !== 'leadership') return [];
  const reports = grounds.reports.map(({ index, term }) => `entry ${index} of ${termName(run, term)}`);
  const known = reports.length === 0 ? 'no entry that it does not know to be chosen' : listed(reports);
  const text = `${nameOf(run, node)} leads by the promises of ${listed(grounds.by.map(who))}, which reported ${known}`;
  const line: TraceLine = { time, about, node, subject: 'election', text, routine: reports.length === 0 };
  const term = records.get(node)?.grants.at(-1)?.term;
  if (reports.length > 0 || term === undefined) return [line];
  return [{ ...line, election: { term, step: 'vote', isIrregular: false } }];
}

const votedFor = (event: ProtocolEvent): string[] =>
  event.type === 'vote' && event.granted ? [`${event.term}/${event.candidate}`] : [];

function tellEvent(known: Known, observation: ProtocolObservation): TraceLine[] {
  const { run, who } = known;
  const { time, node, event } = observation;
  const line = (told: Told | undefined, routine = false): TraceLine[] => {
    if (told === undefined) return [];
    const text = `${nameOf(run, node)} ${told.text}`;
    return [{ time, about: observation, node, subject: 'election', text, routine, election: stepOf(event, told) }];
  };
  switch (event.type) {
    case 'vote': {
      const text = `refuses ${who(event.candidate)} its vote in ${termName(run, event.term)}`;
      return event.granted ? line(...grant(known, observation, event.term, event.candidate)) : line({ text }, true);
    }
    case 'promise':
      return line(promise(known, observation, event.term, event.proposer));
    case 'role': {
      const vain = event.role === 'candidate' && !known.noticed.has(`${event.term}/${observation.process}`);
      return line(turn(known, observation, event.role, event.term), vain);
    }
    case 'suspect':
      return event.reason === 'check-quorum' ? line({ text: 'has lost contact with a majority' }) : [];
    case 'transfer':
      return line({ text: TRANSFER[event.phase](who(event.to)) });
    default:
      return [];
  }
}

function stepOf(event: ProtocolEvent, { isIrregular = false, brokenPromise }: Told): ElectionStep | undefined {
  if (event.type === 'vote' || event.type === 'promise')
    return { term: event.term, step: 'vote', isIrregular, brokenPromise };
  if (event.type !== 'role' || (event.role !== 'candidate' && event.role !== 'leader')) return undefined;
  return { term: event.term, step: event.role === 'leader' ? 'win' : 'candidacy', isIrregular };
}

const TRANSFER = {
  started: (to: string) => `starts to transfer its leadership to ${to}`,
  sent: (to: string) => `tells ${to} to start an election at once`,
  aborted: (to: string) => `abandons the transfer of its leadership to ${to}`,
} as const;

/** The sentence, and whether it is routine: a vote that was given before is given again. */
function grant(known: Known, { time, node }: ProtocolObservation, term: number, to: ProcessId): [Told, boolean] {
  const record = recordOf(known, node);
  const again = hasVotedFor(record, term, to);
  const history = broken(known, record, term, to);
  record.grants.push({ term, to, time });
  const text = `grants its vote in ${termName(known.run, term)} to ${known.who(to)}${again ? ' once more' : ''}${history ?? ''}`;
  const isIrregular = history !== undefined;
  return [{ text, isIrregular }, again && !isIrregular];
}

/** Describes a vote that the replica has already granted to another candidate in this term. */
function broken({ who }: Known, record: VoteRecord, term: number, to: ProcessId): string | undefined {
  const before = voteForAnother(record, term, to);
  return before && `, after having granted it to ${who(before.to)} ${sinceWhen(before, record)}`;
}

/** Nothing where the promise is a vote, which was told. */
function promise(
  known: Known,
  { time, node, process }: ProtocolObservation,
  term: number,
  to: ProcessId,
): Told | undefined {
  const record = recordOf(known, node);
  const { promised } = record;
  if (promised === undefined || term >= promised.term) record.promised = { term, to, time };
  if (to === process || hasVotedFor(record, term, to)) return undefined;
  const text = `promises ${termName(known.run, term)} to ${known.who(to)}`;
  if (promised === undefined || promised.term <= term) return { text };
  const history = `, after having promised ${promised.term} to ${known.who(promised.to)} ${sinceWhen(promised, record)}`;
  return { text: text + history, isIrregular: true, brokenPromise: promised.term };
}

function turn(known: Known, observation: ProtocolObservation, role: string, term: number): Told | undefined {
  const { run, roles } = known;
  const { time, node, process } = observation;
  const was = roles.get(node);
  roles.set(node, role);
  if (role === 'leader') return lead(known, observation, term);
  if (role === 'candidate') {
    const record = recordOf(known, node);
    if (hasVotedFor(record, term, process)) return { text: `stands for election in ${termName(run, term)} again` };
    const history = broken(known, record, term, process);
    // A candidate's vote for itself is no event of its own.
    record.grants.push({ term, to: process, time });
    const text = `stands for election in ${termName(run, term)} and votes for itself${history ?? ''}`;
    return { text, isIrregular: history !== undefined };
  }
  return was === 'leader' ? { text: `no longer leads; it is in ${termName(run, term)} now` } : undefined;
}

function lead(known: Known, { time, node, process }: ProtocolObservation, term: number): Told {
  const { run, records, leaders, arrivals } = known;
  const led = getOrCreate(leaders, term, () => []);
  const other = led.find((leader) => leader.node !== node);
  led.push({ node, time });
  const voters = [...records].filter(([voter, record]) => voter !== node && hasVotedFor(record, term, process));
  const votes = voters.length === 0 ? '' : `, elected by ${listed(voters.map(([voter]) => nameOf(run, voter)))}`;
  // What arrived just then, where it cannot have been one of these votes.
  const last = arrivals.get(node);
  const isSurprising = last?.time === time && last.message.kind !== 'configuration/is' && termOf(last.message) !== term;
  const cause = isSurprising ? `, on ${describeMessage(run, last)}` : '';
  const rival =
    other === undefined ? '' : `, though ${nameOf(run, other.node)} has led it since ${formatInstant(other.time)}`;
  const text = `becomes leader of ${termName(run, term)}${votes}${cause}${rival}`;
  return { text, isIrregular: isSurprising || other !== undefined };
}

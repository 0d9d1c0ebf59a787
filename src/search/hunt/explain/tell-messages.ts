/** The trace lines of messages that were dropped, delayed or duplicated, or that arrived long after they were sent. */
import { getOrCreate } from '../../../core/get-or-create.ts';
import { listed } from '../../../core/list-text.ts';
import type { MessageObservation } from '../../../engine/kernel/observation.ts';
import { effectsOf, placeOf } from './effects.ts';
import { nameOf, ofKind, type RecordedRun, termName } from './recorded-run.ts';
import { formatInstant, type TraceLine } from './trace-line.ts';

/** A message counts as delayed if it took this many times the 90th percentile of the latencies. */
const HELD_UP = 5;

export function tellMessages(run: RecordedRun): TraceLine[] {
  const messages = ofKind(run, 'message');
  const sent = new Map<number, MessageObservation>();
  const delivered = new Set<number>();
  /** By link and time of arrival. */
  const late = new Map<string, { readonly arrival: MessageObservation; readonly starts: MessageObservation[] }>();
  /** By time, sender and kind: what is said to several at once is lost in one line. */
  const lost = new Map<string, MessageObservation[]>();
  const usual = usualLatency(messages);
  const lines = messages.flatMap((message): TraceLine[] => {
    const { id, type, time, toNode, fromNode } = message;
    const line = (node: number, text: string): TraceLine[] => [
      { time, about: message, node, subject: 'message', text, routine: false },
    ];
    if (type === 'send') {
      sent.set(id, message);
      return [];
    }
    const start = sent.get(id);
    const what = describeMessage(run, message);
    if (type === 'drop') {
      if (message.reason === 'tampered')
        getOrCreate(lost, `${time}/${unaddressed(run, message)}`, () => []).push(message);
      return [];
    }
    if (start === undefined) return [];
    const copy = delivered.has(id);
    delivered.add(id);
    if (copy) return line(toNode, `a second copy of ${what}, sent at ${formatInstant(start.time)}, arrives`);
    if (time - start.time > HELD_UP * usual) {
      getOrCreate(late, `${fromNode}/${toNode}/${time}`, () => ({ arrival: message, starts: [] })).starts.push(start);
    }
    return [];
  });
  const effects = effectsOf(run);
  const held = [...late.values()].map(({ arrival, starts }): TraceLine => {
    const { time, toNode: node } = arrival;
    const routine = !effects.has(placeOf(node, time));
    return { time, about: arrival, node, subject: 'message', text: tellLate(run, starts), routine };
  });
  const losses = [...lost.values()].map((all): TraceLine => {
    const [about] = all;
    const to = listed(all.map(({ toNode }) => nameOf(run, toNode)));
    const text = `${unaddressed(run, about)} to ${to} is lost in the network`;
    return { time: about.time, about, node: about.fromNode, subject: 'message', text, routine: false };
  });
  return [...lines, ...losses, ...held];
}

/** What came on one link at one time. */
function tellLate(run: RecordedRun, starts: readonly MessageObservation[]): string {
  const [first] = starts;
  const since = formatInstant(first.time);
  if (starts.length === 1) return `${describeMessage(run, first)}, sent at ${since}, arrives only now`;
  if (starts.length === 2) {
    const [one, other] = starts.map((start) => `${describeMessage(run, start)}, sent at ${formatInstant(start.time)},`);
    return `${one} and ${other} arrive only now`;
  }
  const link = `from ${nameOf(run, first.fromNode)} to ${nameOf(run, first.toNode)}`;
  return `${starts.length} messages ${link}, sent from ${since} on, arrive only now; first ${describeMessage(run, first)}`;
}

/** `n2's vote-response of term 3 to n1`. */
export const describeMessage = (run: RecordedRun, about: MessageObservation): string =>
  `${unaddressed(run, about)} to ${nameOf(run, about.toNode)}`;

/** The term or view that a message carries. */
export function termOf(message: MessageObservation['message']): number | undefined {
  const term = 'term' in message ? message.term : 'view' in message ? message.view : undefined;
  return typeof term === 'number' ? term : undefined;
}

/** Describes a message without its receiver. */
function unaddressed(run: RecordedRun, { message, fromNode }: MessageObservation): string {
  const short = message.kind.slice(message.kind.indexOf('/') + 1);
  const kind = short === 'is' ? message.kind : short;
  const term = termOf(message);
  const epoch = term === undefined ? '' : ` of ${termName(run, term)}`;
  const stamp = 'stamp' in message ? message.stamp : 'epoch' in message ? message.epoch : undefined;
  return `${nameOf(run, fromNode)}'s ${kind}${epoch}${typeof stamp === 'number' ? ` of epoch ${stamp}` : ''}`;
}

function usualLatency(messages: readonly MessageObservation[]): number {
  const sent = new Map(messages.filter(({ type }) => type === 'send').map(({ id, time }) => [id, time]));
  const latencies = messages
    .flatMap(({ type, id, time }) => (type === 'deliver' && sent.has(id) ? [time - sent.get(id)!] : []))
    .sort((a, b) => a - b);
  return latencies[Math.floor(latencies.length * 0.9)] ?? 0;
}

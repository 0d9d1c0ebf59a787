/** Where the parts of a walkthrough's diagram go, in pixels. Steps run from left to right, and each node has a lane. */
import type { NodeSnapshot, Walkthrough, WalkthroughCall } from './walkthrough.ts';

/** A column narrower than `min` has no room for its label, so a long diagram scrolls. */
const COLUMN = { min: 46, max: 90 };
/** The room of a lane with its labels, for few nodes and for many. */
const LANE = { roomy: 56, tight: 44, roomyUpTo: 4 };
const AXIS_HEIGHT = 22;
const CALL_HEIGHT = 22;
/** The mean width of a character of a label, with a margin. */
const CHARACTER = 6.3;
const CALL_LABEL_MAX = 44;

export interface StatusSpan {
  readonly node: number;
  readonly status: NodeSnapshot['status'];
  /** Present for a leader, if the walkthrough draws terms. */
  readonly term?: number;
  /** Steps. `to` is the first with another status or term, or the number of steps. */
  readonly from: number;
  readonly to: number;
}

export interface StepLabel {
  readonly step: number;
  readonly text: string;
  readonly y: number;
}

export interface CallBar {
  readonly call: WalkthroughCall;
  readonly text: string;
  /** Where the text begins: at the call, unless it would then reach beyond the diagram. */
  readonly textX: number;
  /** The step of its answer. */
  readonly ended: number | undefined;
  readonly y: number;
}

export interface DiagramLayout {
  readonly column: number;
  readonly width: number;
  readonly height: number;
  /** Where the lanes end and the calls begin. */
  readonly lanesEnd: number;
  x(step: number): number;
  y(node: number): number;
  readonly labels: readonly StepLabel[];
  readonly bars: readonly CallBar[];
}

function termOf({ values, draws }: Walkthrough, { state, status }: NodeSnapshot): number | undefined {
  const value = values[state];
  if (status !== 'leader' || typeof value === 'string' || !('fields' in value)) return undefined;
  const term = Number(values[value.fields.find(([name]) => name === draws?.term)?.[1] ?? -1]);
  return Number.isInteger(term) ? term : undefined;
}

export function statusSpans(walk: Walkthrough): StatusSpan[] {
  const { nodes, steps } = walk;
  return nodes.flatMap((_, node) => {
    const all = steps.map(({ after }, from) => ({
      node,
      from,
      status: after[node].status,
      term: termOf(walk, after[node]),
    }));
    const starts = all.filter(
      ({ status, term }, step) => status !== all[step - 1]?.status || term !== all[step - 1].term,
    );
    return starts.map((span, i) => ({ ...span, to: starts[i + 1]?.from ?? steps.length }));
  });
}

const cut = (text: string, length: number): string => (text.length > length ? `${text.slice(0, length - 1)}…` : text);

/** A call that is refused at once has no effect, and its step says so. */
export const isNotable = ({ began, outcomes: [first] }: WalkthroughCall): boolean =>
  first?.status !== 'refused' || first.step > began;

/** A label stands on the side of its lane from which no arrow comes, unless the label before it is in the way. */
function placeLabels(walk: Walkthrough, column: number, y: DiagramLayout['y']): StepLabel[] {
  const senders = new Map(walk.messages.flatMap(({ from, arrivals }) => arrivals.map(({ step }) => [step, from])));
  const labels: StepLabel[] = [];
  for (const [step, { node, label }] of walk.steps.entries()) {
    if (node === undefined) continue;
    const text = cut(label, Math.floor((2 * column - 4) / CHARACTER));
    const above = y(node) - 10;
    const below = y(node) + 18;
    const [wanted, other] = (senders.get(step) ?? node) < node ? [below, above] : [above, below];
    const last = labels.at(-1);
    const isTaken =
      last?.step === step - 1 && last.y === wanted && ((last.text.length + text.length) * CHARACTER) / 2 + 4 > column;
    labels.push({ step, text, y: isTaken ? other : wanted });
  }
  return labels;
}

/** Each call takes the first row that is free. A call without an answer lasts to the end. */
function placeCalls({ calls, steps }: Walkthrough, x: DiagramLayout['x'], top: number): CallBar[] {
  const freeFrom: number[] = [];
  return calls.filter(isNotable).map((call) => {
    const answer = call.outcomes.find(({ status }) => status !== 'unknown');
    const outcome = answer === undefined ? '' : ` → ${answer.result ?? answer.status}`;
    const text = `#${call.number} ${cut(call.operation, CALL_LABEL_MAX)}${cut(outcome, CALL_LABEL_MAX)}`;
    const textX = Math.max(0, Math.min(x(call.began), x(steps.length) - text.length * CHARACTER));
    const free = freeFrom.findIndex((edge) => edge <= textX);
    const row = free < 0 ? freeFrom.length : free;
    freeFrom[row] = Math.max(x(answer?.step ?? steps.length), textX + text.length * CHARACTER) + 12;
    return { call, text, textX, ended: answer?.step, y: top + (row + 1) * CALL_HEIGHT - 4 };
  });
}

/** `room`: the width that shows without scrolling. */
export function layOut(walk: Walkthrough, room: number): DiagramLayout {
  const { nodes, steps } = walk;
  // The label of the last step reaches half a column further.
  const columns = steps.length + 0.5;
  const column = Math.min(COLUMN.max, Math.max(COLUMN.min, Math.floor(room / columns)));
  const lane = nodes.length <= LANE.roomyUpTo ? LANE.roomy : LANE.tight;
  const x = (step: number): number => (step + 0.5) * column;
  const y = (node: number): number => AXIS_HEIGHT + (node + 0.5) * lane;
  const lanesEnd = AXIS_HEIGHT + nodes.length * lane;
  const bars = placeCalls(walk, x, lanesEnd);
  return {
    column,
    width: Math.max(columns * column, ...bars.map(({ text, textX }) => textX + text.length * CHARACTER)),
    height: Math.max(lanesEnd, ...bars.map((bar) => bar.y + 8)),
    lanesEnd,
    x,
    y,
    labels: placeLabels(walk, column, y),
    bars,
  };
}

/** Turns a user's action in the playground into a line of the scenario, so that running the file reproduces it. */

import { isMap, isScalar, type ParsedNode, parseDocument } from 'yaml';
import { type Micros, SECOND } from '../../core/time.ts';
import { READER } from '../../scenario/format/lesson.ts';
import { printQuantity } from '../../scenario/print/print-quantity.ts';
import { printText } from '../../scenario/print/print-text.ts';
import { addItem, addPair, replaceValue } from './add-to-text.ts';

export type UserAction = { readonly at: Micros } & (
  | { readonly do: 'crash' | 'pause' | 'isolate'; readonly machine: string }
  /** Ends a fault, by its name. */
  | { readonly do: 'heal'; readonly fault: string }
  /** Lets a timer go off: the machine's clocks run so far ahead. */
  | { readonly do: 'clock-rush'; readonly machine: string; readonly by: Micros }
  | MessageAction
  /** Replaces values of the file, by path. Unlike the other actions, this changes the run from its start. */
  | { readonly do: 'set'; readonly settings: readonly (readonly [path: string, value: string])[] }
  | {
      readonly do: 'write' | 'read';
      readonly store: string;
      readonly key: string;
      /** The value of a write. Absent: a unique number. */
      readonly value?: number;
      readonly via?: string;
    }
  /** A machine that the scenario has not yet, with a replica that the leader is to take in. */
  | { readonly do: 'add-replica'; readonly store: string; readonly machine: string }
  /** An order to the leader of a store. */
  | {
      readonly do: 'transfer-leadership' | 'add-voter' | 'remove';
      readonly store: string;
      readonly machine: string;
    }
);

/** `at`: when the message was sent; `before`: see `SentMessage`. */
export interface MessageAction {
  readonly at: Micros;
  readonly do: 'drop' | 'hold' | 'deliver';
  readonly from: string;
  readonly to: string;
  readonly kind: string;
  readonly before: number;
  /** For a held message: its extra delay. For a delivered one: the time from sending to delivery. */
  readonly by?: Micros;
}

export type Edited =
  | { readonly ok: true; readonly text: string; readonly line: string; readonly words: string }
  | { readonly ok: false; readonly message: string };

/** The default delay of a held message: long enough to do something else and then deliver it. */
const USUAL_HOLD = 10 * SECOND;

const duration = (time: Micros): string => printQuantity('duration', time);

export function lineOf(action: UserAction): string {
  const at = `at: ${duration(action.at)}`;
  switch (action.do) {
    case 'crash':
    case 'pause':
    case 'isolate':
      return `{${action.do}: ${printText(action.machine)}, ${at}}`;
    case 'heal':
      return `{heal: ${printText(action.fault)}, ${at}}`;
    case 'clock-rush':
      return `{clock-rush: ${printText(action.machine)}, by: ${duration(action.by)}, ${at}}`;
    case 'drop':
    case 'hold':
    case 'deliver': {
      const { by = USUAL_HOLD } = action;
      const [head, tail] = aroundAction(action);
      return `${head}${action.do}${action.do === 'drop' ? '' : `, by: ${duration(by)}`}${tail}`;
    }
    case 'set':
      return action.settings.map(([path, value]) => `${path}: ${printText(value)}`).join(', ');
    case 'add-replica':
      return `{${at}, add-voter: ${printText(action.machine)}}`;
    case 'write':
    case 'read': {
      const value = 'value' in action && action.value !== undefined ? `, value: ${action.value}` : '';
      const via = action.via === undefined ? '' : `, via: ${printText(action.via)}`;
      return `{${at}, ${action.do}: ${printText(action.key)}${value}${via}}`;
    }
    case 'transfer-leadership':
    case 'add-voter':
    case 'remove':
      return `{${at}, ${action.do}: ${printText(action.machine)}}`;
  }
}

const DONE: Readonly<Record<Exclude<UserAction['do'], 'set'>, string>> = {
  crash: 'crashes',
  pause: 'pauses',
  isolate: 'is cut off',
  heal: 'ends',
  'clock-rush': 'times out',
  drop: 'is lost',
  hold: 'is held',
  deliver: 'arrives early',
  write: 'is written',
  read: 'is read',
  'add-replica': 'joins',
  'transfer-leadership': 'is to become leader',
  'add-voter': 'gets a vote',
  remove: 'loses its vote',
};

/** `n2 crashes`, `n1 → n2 append is lost`. */
function wordsOf(action: UserAction): string {
  if (action.do === 'set') return `with ${action.settings.map(([, value]) => value).join(', ')}`;
  const done = DONE[action.do];
  if (isOfMessage(action))
    return `${action.from} → ${action.to} ${action.kind.slice(action.kind.indexOf('/') + 1)} ${done}`;
  if ('machine' in action) return `${action.machine} ${done}`;
  return `${'fault' in action ? action.fault : action.key} ${done}`;
}

/** What says which message is meant, before and behind what is done to it. */
function aroundAction({ from, to, kind, before, at }: MessageAction): readonly [string, string] {
  const skip = before === 0 ? '' : `, skip: ${before}`;
  // Faults are injected after the machine events of the same microsecond, so start one microsecond earlier.
  const when = `at: ${duration(at - 1)}, for: ${duration(1)}`;
  return [`{tamper: [${printText(from)}, ${printText(to)}], messages: ${kind}, action: `, `${skip}, ${when}}`];
}

const isOfMessage = (action: UserAction): action is MessageAction => ['drop', 'hold', 'deliver'].includes(action.do);

/** The scenario with the action in it. */
export function addAction(text: string, action: UserAction): Edited {
  if (action.at < (isOfMessage(action) ? 1 : 0))
    return { ok: false, message: 'the cluster warms up until 0 s; actions are possible only after that' };
  const line = lineOf(action.do === 'write' ? { ...action, value: action.value ?? nextValue(text) } : action);
  const added = placed(text, action, line);
  if (added !== undefined) return { ok: true, text: added, line, words: wordsOf(action) };
  if (action.do === 'set') return { ok: false, message: `the file has no single value to replace for ${line}` };
  return { ok: false, message: `${line} cannot be inserted, because of the way this scenario is formatted` };
}

/** One more than what is written so far: short enough for the picture of a log. */
const nextValue = (text: string): number =>
  1 + Math.max(0, ...[...text.matchAll(/\bvalue: (\d{1,4})\b/g)].map(([, value]) => Number(value)));

/** Where something else was done to the same message before. */
function earlierAction(text: string, action: MessageAction): readonly [number, number] | undefined {
  const [head, tail] = aroundAction(action);
  for (let from = text.indexOf(head); from >= 0; from = text.indexOf(head, from + 1)) {
    const to = text.indexOf('}', from) + 1;
    if (text.slice(from, to).endsWith(tail)) return [from, to];
  }
  return undefined;
}

/** A client has one target, so calls to a second store come from a second client. */
function addCall(text: string, store: string, line: string): string | undefined {
  const document = parseDocument(text);
  const target = document.getIn(['clients', READER, 'target']) ?? store;
  const client = String(target) === store ? READER : `${READER}-${store}`;
  return document.hasIn(['clients', client])
    ? addItem(text, ['clients', client, 'operations'], line)
    : addPair(text, ['clients'], `${client}: {target: ${printText(store)}, operations: [${line}]}`);
}

function setValue(text: string, [path, value]: readonly [string, string]): string | undefined {
  const node: unknown = parseDocument(text).getIn(path.split('.'), true);
  if (!isScalar(node) || !node.range) return undefined;
  return replaceValue(text, node.range, /^[\w.+%/-]+$/.test(value) ? value : printText(value));
}

/**
 * One machine more in the text of a scenario, with a replica that stands by: nothing changes for the others until it is called in. Returns
 * undefined if it is unclear where the machine belongs. `machine` is its name, which follows from the number of machines.
 */
function addSpare(text: string, store: string, machine: string): string | undefined {
  const document = parseDocument(text);
  const services: unknown = document.get('services', true);
  // With other services in the file, they would also run on the new machine.
  if (!isMap(services) || services.items.length !== 1) return undefined;
  const count = lastCount(document.get('topology', true) as ParsedNode | undefined);
  const grown = count && replaceValue(text, count.range, String(count.value + 1));
  if (!grown) return undefined;
  const path = ['services', store, 'spares'];
  const spares: unknown = parseDocument(grown).getIn(path, true);
  if (spares === undefined) return addPair(grown, path.slice(0, -1), `spares: ${machine}`);
  return isScalar(spares) && spares.range
    ? replaceValue(grown, spares.range, `${String(spares.value)} and ${machine}`)
    : undefined;
}

interface Count {
  readonly value: number;
  readonly range: readonly [number, number, number];
}

/** How many machines stand in the last place of a topology: one more there has the next number. */
function lastCount(node: ParsedNode | null | undefined): Count | undefined {
  if (!isMap(node)) return undefined;
  for (const level of ['regions', 'zones', 'racks']) {
    const places: unknown = node.get(level, true);
    if (isMap(places)) return lastCount(places.items[places.items.length - 1]?.value as ParsedNode | null);
  }
  const nodes: unknown = node.get('nodes', true);
  return isScalar(nodes) && typeof nodes.value === 'number' && nodes.range
    ? { value: nodes.value, range: nodes.range }
    : undefined;
}

function placed(text: string, action: UserAction, line: string): string | undefined {
  const former = isOfMessage(action) ? earlierAction(text, action) : undefined;
  if (former !== undefined) return replaceValue(text, former, line);
  switch (action.do) {
    case 'add-replica': {
      const grown = addSpare(text, action.store, action.machine);
      return grown && addItem(grown, ['services', action.store, 'operations'], line);
    }
    case 'write':
    case 'read':
      return addCall(text, action.store, line);
    case 'set':
      return action.settings.reduce<string | undefined>((edited, setting) => edited && setValue(edited, setting), text);
    case 'transfer-leadership':
    case 'add-voter':
    case 'remove':
      return addItem(text, ['services', action.store, 'operations'], line);
    default:
      return addItem(text, ['faults'], line);
  }
}

/** `clients.<name>`: who calls a service. One record for all kinds; `compile-clients.ts` checks what fits the kind. */
import type { OperationName } from '../../algorithms/client-library/client-library.ts';
import type { ClientSpec } from '../../workload/client.ts';
import { optionalPart } from '../decode/alternatives.ts';
import { listOf } from '../decode/collections.ts';
import { quantity } from '../decode/quantity.ts';
import { randomDuration } from '../decode/random-quantity.ts';
import { inherited, longRecord, optional, record, required } from '../decode/record.ts';
import { choice, references, scalarOrNothing, scalarValue, text } from '../decode/scalars.ts';
import { type Decoded, expectMap, located, refine, type Shape } from '../decode/shape.ts';
import { DEFAULTS } from '../defaults.ts';
import { sentences } from '../messages.ts';
import { arrivalsShape } from './arrivals-shape.ts';
import { attemptTimeoutField, hedgeShape, retryShape } from './call-policy-shape.ts';
import { keysShape } from './keys-shape.ts';

type Priorities = NonNullable<ClientSpec['priorities']>;

const WHAT = 'shares by priority such as {0: 90%, 1: 10%}';
const SUM_TOLERANCE = 1e-9;
const priority = quantity('integer', { min: -1000, max: 1000 });
const share = quantity('share', { min: 0, max: 1 });

/** Ascending by priority; shares add up to 1. */
const prioritiesShape: Shape<Priorities> = {
  what: WHAT,
  schema: (definitions) => ({
    type: 'object',
    propertyNames: { pattern: '^-?\\d+$' },
    additionalProperties: share.schema(definitions),
  }),
  decode: (node, reporter) => {
    const map = expectMap(node, WHAT, reporter);
    if (map === undefined) return undefined;
    const decoded = map.entries.map(({ key, value }) => ({
      priority: priority.decode(key, reporter),
      share: share.decode(value, reporter),
    }));
    const whole = decoded.filter(
      (entry): entry is Priorities[number] => entry.priority !== undefined && entry.share !== undefined,
    );
    if (whole.length < decoded.length) return undefined;
    const total = whole.reduce((sum, entry) => sum + entry.share, 0);
    if (Math.abs(total - 1) <= SUM_TOLERANCE) return whole.toSorted((a, b) => a.priority - b.priority);
    reporter.report(node.key ?? node, sentences.weightsOff('the shares of the priorities', total));
    return undefined;
  },
};

const key = text('a key such as k1');

const call = record('an operation such as {at: 1.2s, write: k1}', {
  at: required(quantity('duration'), 'when, counted from the end of the warm-up'),
  read: optional(key, 'reads this key'),
  write: optional(key, 'writes this key'),
  cas: optional(key, 'compares and sets this key'),
  append: optional(key, 'appends to the list in this key'),
  delete: optional(key, 'deletes this key'),
  value: optional(
    located(scalarValue),
    'what is written or appended, or set by a cas (default: a number of its own, as other clients write)',
  ),
  expected: optional(
    located(scalarOrNothing),
    'what a cas must find, null for nothing (default: what the client saw there last)',
  ),
  via: optional(references('the name of a node'), 'the node asked first (default: whoever the client takes to lead)'),
});

/** `clients.<name>.operations`: the calls of a scripted client. `compile-script.ts` checks what fits the operation. */
const scriptShape = listOf('a list of operations such as {at: 1.2s, write: k1}', located(call));

export type ScriptedCallDraft = Decoded<typeof call>;
export type ScriptDraft = Decoded<typeof scriptShape>;

const positive = quantity('duration', { above: 0 });

type Mix = Readonly<Partial<Record<OperationName, number>>>;

export const mixShape: Shape<Mix> = refine(
  record('shares by operation such as {read: 90%, write: 10%}', {
    read: optional(share, 'share of linearizable reads'),
    write: optional(share, 'share of writes'),
    cas: optional(share, 'share of compare-and-set'),
    append: optional(share, 'share of appends to a list'),
    delete: optional(share, 'share of deletions'),
  }),
  (shares, node, reporter): Mix | undefined => {
    const present = Object.entries(shares).filter((entry): entry is [string, number] => entry[1] !== undefined);
    const total = present.reduce((sum, [, value]) => sum + value, 0);
    if (node.type === 'map' && present.length < node.entries.length) return undefined;
    if (Math.abs(total - 1) <= SUM_TOLERANCE) return Object.fromEntries(present);
    reporter.report(node.key ?? node, sentences.weightsOff('the shares of the mix', total));
    return undefined;
  },
);

export const clientShape = longRecord('clients', 'a client such as {target: store, arrivals: {poisson: 200/s}}', {
  kind: optional(
    choice('kind of client', ['probe', 'open', 'closed', 'scripted']),
    'probe: a write per zone at every tick. open: arrivals come whatever happens. closed: callers wait for answers. scripted: calls at set times',
  ),
  target: required(references('the name of a service'), 'the service it calls'),
  from: optional(
    references('each zone, zone a, region eu or a list of zones'),
    'where its machines stand (default each zone); scripted: its one machine (default the first zone)',
  ),
  every: inherited(located(positive), DEFAULTS.probeEvery, 'probe: time between ticks'),
  arrivals: optional(located(arrivalsShape), 'open: when requests arrive, over all zones together'),
  concurrency: optional(located(quantity('integer', { min: 1, max: 1e6 })), 'closed: callers, over all zones together'),
  think: inherited(located(randomDuration), DEFAULTS.think, 'closed: pause of a caller between answer and next call'),
  operations: optional(located(scriptShape), 'scripted: its calls, at set times, one after the other or overlapping'),
  timeout: inherited(positive, DEFAULTS.clientTimeout, 'time a caller waits over all attempts; a probe: 1 s'),
  attemptTimeout: attemptTimeoutField,
  retry: optional(
    retryShape,
    `what happens after an attempt that failed (default ${DEFAULTS.attempts.text} attempts; a probe tries until its timeout)`,
  ),
  hedge: optionalPart(
    located(hedgeShape),
    'of a pool: a second attempt while the first is under way. It brings the same work, so it helps against slow servers, not against long requests',
  ),
  mix: inherited(mixShape, DEFAULTS.mix, 'shares of the operations; a probe writes'),
  keys: inherited(keysShape, DEFAULTS.keys, 'which keys are touched'),
  valueSize: inherited(quantity('size', { min: 0, max: 1e9 }), DEFAULTS.valueSize, 'size of what is written'),
  priorities: optional(
    located(prioritiesShape),
    'of a pool: shares of the requests by priority; higher is more important (default: all 0)',
  ),
  users: inherited(
    quantity('integer', { min: 1, max: 1e9 }),
    DEFAULTS.users,
    'distinct users; closed: its concurrency',
  ),
});

export type ClientDraft = Decoded<typeof clientShape>;

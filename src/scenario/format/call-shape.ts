/** The key `calls` of a service. It is decoded to a flat list with one draft for each possible target. */

import type { CallSpec } from '../../engine/service-runtime/egress.ts';
import { either, optionalPart } from '../decode/alternatives.ts';
import { listOf, listOfParts } from '../decode/collections.ts';
import { quantity, share } from '../decode/quantity.ts';
import { decodeDefault, inherited, optional, record, required, withDefault } from '../decode/record.ts';
import { choice, references, trueOrFalse } from '../decode/scalars.ts';
import { knownAs, titled, tunable } from '../decode/setting.ts';
import { attempted, type Decoded, type Located, located, refine } from '../decode/shape.ts';
import { DEFAULTS } from '../defaults.ts';
import { messages as commonMessages } from '../messages.ts';
import { say } from '../problems/phrases.ts';
import type { Sentence } from '../problems/problem.ts';
import type { Reporter } from '../problems/reporter.ts';
import { keyIn, type TreeNode } from '../yaml/tree.ts';
import {
  attemptTimeoutField,
  callerLimitFields,
  callTimeoutShape,
  connectTimeoutField,
  hedgeShape,
  retryShape,
} from './call-policy-shape.ts';
import { storeRouteFields } from './connection-shapes.ts';
import { endpointField } from './endpoint-field.ts';
import { completeShares } from './shares.ts';

const messages = {
  besideOneOf: (key: string) =>
    say('conflict', `a call with oneOf goes to exactly one of its alternatives, so it has no ${key} of its own`, {
      expected: key === 'correlated' ? 'no such key' : `${key} in each alternative`,
    }),
  byWithoutOneOf: () =>
    say('conflict', '"by" chooses among the alternatives of oneOf, and this call has none', {
      expected: 'oneOf: [{target: a}, {target: b}] in place of target',
    }),
  noAlternatives: () =>
    say('missing-key', 'oneOf has no alternatives', { expected: 'oneOf: [{target: a}, {target: b}]' }),
};

const count = quantity('integer', { min: 1, max: 10_000 });
const serviceName = references('the name of a pool, a store or an external service');

/** What a call, an alternative and a fallback all have. */
const settings = {
  endpoint: endpointField,
  write: withDefault(
    located(trueOrFalse),
    DEFAULTS.no,
    'makes the call a write instead of a read; for a target that is a store, its load balancer, a cache or the origin of a cache',
  ),
  count: knownAs(
    'fanOut',
    optional(
      titled('fan-out', count),
      'the fan-out: this many calls are made at once, each with its own data key and its own choice of a server (default: 1)',
    ),
  ),
  waitFor: optional(
    titled('awaited replies', located(count)),
    'with count: how many of the calls must succeed; the others are not waited for (default: all)',
  ),
  timeout: tunable(
    knownAs(
      'deadline requestTimeout',
      inherited(
        callTimeoutShape,
        DEFAULTS.clientTimeout,
        'the timeout over all attempts, or `none`; the call ends earlier if the request that the server is handling reaches its own deadline',
      ),
    ),
  ),
  attemptTimeout: attemptTimeoutField,
  connectTimeout: connectTimeoutField,
  retry: knownAs(
    'retryPolicy',
    optional(retryShape, `the retry policy (default ${DEFAULTS.callRetry.text}; source: ${DEFAULTS.callRetry.source})`),
  ),
  hedge: knownAs(
    'hedging hedgePolicy',
    optionalPart(
      located(hedgeShape),
      'hedging: a second attempt is sent while a slow first one is still in flight. A write to a store cannot be hedged',
    ),
  ),
  ...callerLimitFields,
  holdConnection: tunable(
    optional(
      located(trueOrFalse),
      'with maxConnections: the request keeps the connection until its last call has ended, as a transaction does. A later call that shares the connection pool needs a second connection, so the pool can deadlock (default: false)',
    ),
  ),
  ...storeRouteFields,
};

const target = knownAs('service to url host name upstream backend', required(serviceName, 'the service to call'));

/** For hints at a kind that has one target in place of `calls`: the first target in the text of such a list. */
export const firstTargetOfCalls = (_key: string, calls: string): string | undefined =>
  /\btarget: ([\w-]+)/.exec(calls)?.[1];

const plainCall = record('a call such as {target: replica, timeout: 200ms}', { target, ...settings });

const bare = decodeDefault(plainCall, '{target: any}');

const fallback = optionalPart(
  located(
    either(
      refine(serviceName, (name) => ({ ...bare().value, target: name })),
      plainCall,
    ),
  ),
  "a second call that is made if this one fails. It gets only the time that is left until the request's deadline, so give the first call a short timeout",
);

const alternative = record('an alternative such as {target: cell1, share: 10%}', {
  target,
  share: knownAs(
    'probability weight ratio fraction',
    optional(
      share,
      'the share of the requests that go to this alternative; with `by: key`, the share of the data keys (default: the entries without a share divide what the others leave, in equal parts)',
    ),
  ),
  ...settings,
  fallback,
});

const entry = record('a call such as {target: store, timeout: 200ms}', {
  target: knownAs(
    'service to url host name upstream backend',
    optional(serviceName, 'the service to call; required unless oneOf lists alternative targets'),
  ),
  oneOf: optional(
    titled(
      'alternatives',
      located(listOf('a list of alternatives such as {target: cell1, share: 10%}', located(alternative))),
    ),
    'alternative targets: each request calls exactly one of them, and its retries call the same one. The other settings of this call, such as timeout, apply to all alternatives',
  ),
  by: withDefault(
    choice('way to choose', ['share', 'key']),
    { text: 'share', source: 'as in a traffic split' },
    'how one of the alternatives in oneOf is chosen. share: at random for each request. key: all requests with the same data key go to the same target',
  ),
  share: knownAs(
    'probability weight ratio fraction',
    withDefault(share, DEFAULTS.share, 'the share of requests that make this call'),
  ),
  correlated: optional(
    trueOrFalse,
    'ties this call to the previous call that has a `share`: with shares of 10% and 30%, the requests that make the first are among those that make the second. If no previous call has a share, this call is made by the requests that drew the longest waitTime (their time of waiting for I/O) (default: each call is drawn independently)',
  ),
  parallel: withDefault(
    trueOrFalse,
    DEFAULTS.no,
    'make this call in parallel with the previous one, instead of after it',
  ),
  required: knownAs(
    'critical mandatory optional bestEffort',
    withDefault(
      trueOrFalse,
      DEFAULTS.required,
      'whether a failure of this call fails the request. With false, the request still succeeds, and its response is counted as degraded; give such a call a short timeout',
    ),
    { convert: (key, value) => (/^(optional|best)/.test(key) ? String(value !== 'true') : undefined) },
  ),
  async: optional(
    located(trueOrFalse),
    'documents that the call is asynchronous, and checks that its target is a message queue. The setting has no other effect, because every call to a queue returns once its message is stored',
  ),
  ...settings,
  fallback,
});

type EntryDraft = Decoded<typeof entry>;

export interface CallDraft
  extends Located<
    Decoded<typeof plainCall> &
      Partial<Pick<EntryDraft, 'async'>> &
      Pick<CallSpec, 'share' | 'parallel' | 'required' | 'choice' | 'isFallback' | 'onEndpoint'> & {
        readonly correlated?: boolean;
      }
  > {
  /** The error for a call to the caller itself, if a preset has a better one than that for a cycle. */
  readonly selfCall?: (service: string) => Sentence;
}

/** A fallback takes over `write` from its call, and whether the request needs an answer. */
function withFallback(value: CallDraft['value'] & Pick<EntryDraft, 'fallback'>, node: TreeNode): CallDraft[] {
  if (value.fallback === undefined) return [{ value, node }];
  const { share, parallel, required } = value;
  const { value: own, node: place } = value.fallback;
  const write = keyIn(place, 'write') === undefined ? value.write : own.write;
  return [
    { value: { ...value, required: false }, node },
    { value: { ...own, write, share, parallel, required, isFallback: true }, node: place },
  ];
}

function flatten(draft: EntryDraft, node: TreeNode, reporter: Reporter): CallDraft[] | undefined {
  const { target, oneOf, by } = draft;
  if (oneOf === undefined) {
    const byKey = keyIn(node, 'by');
    const hasOneOf = attempted(node, ['oneOf']);
    if (byKey !== undefined && !hasOneOf) reporter.report(byKey, messages.byWithoutOneOf());
    if (!hasOneOf && !attempted(node, ['target'], Object.keys(settings)))
      reporter.report(
        { ...node, end: node.start + 1 },
        commonMessages.missingKey('target', node.path, serviceName.what),
      );
    return target && withFallback({ ...draft, target }, node);
  }
  for (const name of ['target', 'share', 'correlated']) {
    const key = keyIn(node, name);
    if (key !== undefined) reporter.report(key, messages.besideOneOf(name));
  }
  const { value: alternatives, node: list } = oneOf;
  // An alternative that did not decode has been reported, and its share is missing.
  if (list.type === 'list' && list.items.length > alternatives.length) return undefined;
  if (alternatives.length === 0) return reporter.report(list.key ?? list, messages.noAlternatives());
  const shares = completeShares(
    alternatives.map(({ value }) => value.share),
    'the shares of oneOf',
    list,
    reporter,
  );
  return alternatives.flatMap(({ value, node: place }, position) => {
    const own = Object.fromEntries(Object.entries(value).filter(([key]) => keyIn(place, key) !== undefined));
    const choice = { by, position };
    return withFallback({ ...draft, ...own, target: value.target, share: shares[position], choice }, place);
  });
}

/** The calls that one entry of `calls` may make. */
export const callShape = refine(entry, flatten);

export const callsShape = refine(
  listOfParts('a list of calls such as [{target: db, timeout: 200ms}, {target: search, parallel: true}]', callShape),
  (all) => all.flat(),
);

/** `compileCalls` compiles it, and `printCalls` prints it. */
export const callsField = knownAs(
  'dependsOn dependencies upstream downstream backend uses',
  withDefault(
    callsShape,
    { text: '[]', source: 'none' },
    'the services that a server calls for each request, in this order, after its own service time',
  ),
  { convert: (_, service) => `{target: ${service}}` },
);

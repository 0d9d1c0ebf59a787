/** The policy for failed or slow attempts, for clients and for the calls that a service makes. */

import { hedgePolicies } from '../../algorithms/hedging/registry.ts';
import { type HedgeSpec, RETRY_CONDITIONS, type RetrySpec } from '../../algorithms/retry/call-policy.ts';
import { retryPolicies } from '../../algorithms/retry/registry.ts';
import { SECOND } from '../../core/time.ts';
import { algorithmShape } from '../decode/algorithm-shape.ts';
import { either, optionalPart, orNone } from '../decode/alternatives.ts';
import { listOf } from '../decode/collections.ts';
import { positive, quantity, quantityRange, type ShareOr, share, shareOr, unlimitedOr } from '../decode/quantity.ts';
import { inherited, optional, printRecord, record, withDefault } from '../decode/record.ts';
import { choice, trueOrFalse } from '../decode/scalars.ts';
import { asChoice, knownAs, titled, tunable } from '../decode/setting.ts';
import { type Decoded, located, refine, type Shape } from '../decode/shape.ts';
import { DEFAULTS } from '../defaults.ts';
import { messages as commonMessages } from '../messages.ts';
import { printQuantity } from '../print/print-quantity.ts';
import { persistentConnectionsField, sharedConnectionField } from './connection-shapes.ts';

const budgetInFull = record('a budget such as {share: 20%, minimum: 10/s, ttl: 10s}', {
  share: tunable(
    withDefault(
      share,
      DEFAULTS.budget,
      'retries are limited to this share of the requests that were made within the last `ttl`',
    ),
  ),
  minimum: tunable(
    knownAs(
      'minimumNumberOfCalls requestVolumeThreshold minRequests',
      withDefault(
        quantity('rate', { min: 0, max: 1e9 }),
        DEFAULTS.budgetMinimum,
        'a rate of retries that is allowed on top of that share, so that a caller that has just started or calls rarely can still retry',
      ),
    ),
  ),
  ttl: withDefault(
    quantity('duration', { min: SECOND }),
    DEFAULTS.budgetTtl,
    'the length of the sliding window in which requests are counted for the retry budget',
  ),
});

/** Only a share: with the usual minimum, but none at all for 0 %. */
const budget: Shape<RetrySpec['budget']> = either(unlimitedOr('share', { min: 0, max: 1 }), budgetInFull);

/** A number of retries does not count the first attempt. */
export const attemptsForRetries = (key: string, value: string): string | undefined =>
  /retries$/i.test(key) && /^\d+$/.test(value) ? String(Number(value) + 1) : undefined;

const policy = record('a retry policy such as {attempts: 3, backoff: 50ms..1s, budget: 10%}', {
  attempts: tunable(
    knownAs(
      'maxAttempts tries maxTries retries numRetries maxRetries count max limit',
      inherited(
        titled('attempts', quantity('integer', { min: 1, max: 100_000 })),
        DEFAULTS.attempts,
        'the total number of attempts; 1 means no retries. The default is for clients; calls between services make 1 attempt',
      ),
      { convert: attemptsForRetries },
    ),
  ),
  backoff: tunable(
    knownAs(
      'retryBackOff backOff baseInterval initialBackoff delay interval wait',
      inherited(
        quantityRange('duration'),
        DEFAULTS.backoff,
        'the initial and the maximum backoff; it doubles with each retry, with full jitter',
      ),
    ),
  ),
  jitter: tunable(
    optional(trueOrFalse, 'whether backoffs are randomised; with false, each has its full length (default: true)'),
  ),
  budget: tunable(
    knownAs(
      'retryBudget',
      inherited(budget, DEFAULTS.budget, 'limits the retries of each client machine to a share of its requests'),
    ),
  ),
  policy: optionalPart(
    algorithmShape('retry policy', retryPolicies),
    'the algorithm that allows or delays each retry, in place of `budget` (default: that budget)',
  ),
  on: knownAs(
    'retryOn conditions',
    optional(
      titled(
        'retried failures',
        listOf(
          'a list of conditions such as [refused, reset]',
          choice('condition', RETRY_CONDITIONS, {
            refused: 'connect-failure conn-failure refused-stream',
            error: '5xx 500 502 gateway-error',
            timeout: '504 deadline-exceeded response-timeout',
            overload: '429 503 resource-exhausted',
          }),
        ),
      ),
      'the kinds of failure that are retried. refused: no connection could be made, or a replica of a store is not its leader; reset: the connection broke, or the leader was deposed during a write; timeout: no reply came in time; error: any ' +
        'error reply; overload: only the reply of a server that sheds load or limits the rate. A call for which a balancer or a proxy has no server fails at once, as in Envoy and nginx (default: all)',
    ),
  ),
  server: optional(
    choice('choice of a server', ['other', 'same', 'untried']),
    'for calls to a pool: which server gets a retry. other: any but the one that just failed, if there is another; same: the one that just failed; untried: one that this call has not tried yet (default: other)',
  ),
  limitLast: optional(
    trueOrFalse,
    "whether the timeout of one attempt (attemptTimeout) also applies to the last attempt. With false, the last attempt may use the rest of the call's overall timeout (default: false)",
  ),
  lateAnswers: optional(
    trueOrFalse,
    'for calls to a store, a queue or a file system: whether an attempt stays open after its timeout, so that the first answer to any attempt counts (default: true without attemptTimeout, and false with it)',
  ),
  backoffAfter: optional(
    choice('kind of failure', ['any', 'refusal']),
    'which failures are followed by a backoff. any: all of them; refusal: only a refused connection, and other failures are retried at once (default: any)',
  ),
  within: tunable(
    optionalPart(
      positive,
      "a retry starts only within this time of the start of the call, as with nginx's proxy_next_upstream_timeout. An attempt that has started is not cut short (default: until the call's timeout)",
    ),
  ),
});

export type RetryDraft = Partial<Decoded<typeof policy>>;

const policyOrNone = refine(orNone(policy), (written): RetryDraft => (written === 'none' ? { attempts: 1 } : written));

/** `none` or `off`: one attempt. */
export const retryShape: Shape<RetryDraft> = {
  ...policyOrNone,
  schema: (definitions) => ({ anyOf: [policyOrNone.schema(definitions), { const: 'off' }] }),
  decode: (node, reporter) =>
    node.type === 'scalar' && node.text === 'off' ? { attempts: 1 } : policyOrNone.decode(node, reporter),
};

/** Other tools switch a timeout off with these. */
const MEANS_NO_TIMEOUT = /^(off|no|false|never|disabled?|inf|infinite|infinity|forever)$/i;
const timeoutOrNone = unlimitedOr('duration', { above: 0 });

/** The timeout of a whole call. `none` is Infinity. */
export const callTimeoutShape: Shape<number> = {
  ...timeoutOrNone,
  what: `${positive.what} or "none"`,
  decode: (node, reporter) =>
    node.type === 'scalar' && MEANS_NO_TIMEOUT.test(node.text)
      ? reporter.report(node, commonMessages.notATimeout(node.text))
      : timeoutOrNone.decode(node, reporter),
  print: (timeout: number) => (timeout === Infinity ? 'none' : printQuantity('duration', timeout)),
};

/** The last attempt is not cut short: nothing would come after it. */
export const attemptTimeoutField = tunable(
  knownAs(
    'perTryTimeout tryTimeout perAttemptTimeout',
    optionalPart(
      asChoice(located(quantity('duration', { above: 0 }))),
      'the timeout of each attempt (a first try or a retry) except the last, which may use the rest of `timeout`. A later answer is ignored. Without this setting, any attempt may use the rest of `timeout`. A caller of a store, a queue or a file system then also asks the next replica after a third of it, or of 5 s with `timeout: none`, if it has attempts left',
    ),
  ),
);

export const connectTimeoutField = tunable(
  knownAs(
    'timeoutConnect dialTimeout',
    optionalPart(
      asChoice(quantity('duration', { above: 0 })),
      'for calls to a pool, or to a store with `dns` or `proxy`: how long an attempt waits for the handshake of TCP, which a crash, a partition, delay or loss can hold up. The attempt then counts as refused. If this is set, every attempt opens a new connection unless it is shared or in the connection pool of a call to a store, and attemptTimeout starts only once the connection is made (default: only the other timeouts apply)',
    ),
  ),
);

const after = refine(
  shareOr({ above: 0, max: 0.9999 }, 'duration', { above: 0 }),
  (value: ShareOr): HedgeSpec['after'] => ('share' in value ? { quantile: value.share } : { time: value.value }),
);

/** A share with its %, which tells it from a time. RangeError if that does not give the same number again. */
function printAfter(value: HedgeSpec['after']): string {
  if ('time' in value) return printQuantity('duration', value.time);
  const text = printQuantity('share', value.quantile);
  if (text.endsWith('%')) return text;
  throw new RangeError(`the quantile ${value.quantile} cannot be written in per cent`);
}

const hedgeRecord = record('hedging such as {after: 95%, budget: 5%}', {
  after: tunable(
    knownAs(
      'delay hedgingDelay',
      withDefault(
        { ...after, print: printAfter },
        DEFAULTS.hedgeAfter,
        'a second attempt is sent after this time, or after this quantile of the observed latencies',
      ),
    ),
  ),
  budget: tunable(
    withDefault(
      quantity('share', { min: 0, max: 1 }),
      DEFAULTS.hedgeBudget,
      'the maximum share of requests that are hedged',
    ),
  ),
  policy: optionalPart(
    algorithmShape('hedging policy', hedgePolicies),
    'the algorithm that times and allows each hedge, in place of `after` and `budget` (default: those two)',
  ),
  cancel: withDefault(
    choice('time', ['never', 'queued', 'in-service']),
    { text: 'queued', source: 'Dean and Barroso, "The tail at scale": tied requests' },
    'for calls to a pool: until when the losing request is cancelled. queued: while it waits for a slot; in-service: also during its CPU time and its waitTime, but not once it makes calls. Other targets always complete it',
  ),
});

export const hedgeShape: Shape<HedgeSpec> = {
  ...refine(hedgeRecord, ({ policy: chosen, cancel, ...timing }) => ({
    ...timing,
    ...(chosen && { policy: chosen }),
    ...(cancel !== 'queued' && { cancel }),
  })),
  print: (hedge: HedgeSpec) => printRecord(hedgeRecord, { ...hedge }),
};

const inARow = quantity('integer', { min: 1, max: 1e6 });

export const circuitBreakerShape = record('a circuit breaker such as {window: 10s, failures: 50%}', {
  window: tunable(
    knownAs(
      'slidingWindow interval',
      withDefault(positive, DEFAULTS.breakerWindow, 'the sliding window over which responses are counted'),
    ),
  ),
  minimum: tunable(
    knownAs(
      'minimumNumberOfCalls requestVolumeThreshold minRequests',
      withDefault(
        inARow,
        DEFAULTS.breakerMinimum,
        'the minimum number of responses in the window before the breaker may open',
      ),
    ),
  ),
  failures: tunable(
    knownAs(
      'failureRateThreshold failureThreshold failureRate errorRate errorThreshold threshold',
      withDefault(
        titled('circuit-breaker threshold', quantity('share', { above: 0, max: 1 })),
        DEFAULTS.breakerFailures,
        'the share of failures in the window at which the breaker opens',
      ),
    ),
  ),
  open: tunable(
    knownAs(
      'waitDurationInOpenState sleepWindow resetTimeout openFor cooldown timeout',
      withDefault(
        titled('circuit-breaker open time', positive),
        DEFAULTS.breakerOpen,
        'how long the breaker stays open and rejects all requests',
      ),
    ),
  ),
  probes: tunable(
    knownAs(
      'halfOpen halfOpenRequests',
      withDefault(
        inARow,
        DEFAULTS.breakerProbes,
        'the number of trial requests after the breaker has been open; all must succeed to close the breaker',
      ),
    ),
  ),
  maxInFlight: tunable(
    knownAs(
      'maxRequests maxConcurrentRequests',
      withDefault(
        unlimitedOr('integer', { min: 1, max: 1e9 }),
        DEFAULTS.unlimited,
        'the maximum number of requests that one caller may have in flight; the breaker rejects further ones',
      ),
    ),
  ),
});

/** The keys of `CallPolicy.circuitBreaker`, `connections`, `persistentConnections` and `sharedConnection`. */
export const callerLimitFields = {
  circuitBreaker: knownAs(
    'breaker',
    optionalPart(
      asChoice(located(circuitBreakerShape)),
      'the caller stops sending while too many of its calls fail; off by default',
    ),
  ),
  maxConnections: tunable(
    knownAs(
      'connectionPool poolSize connections maxPoolSize',
      optional(
        asChoice(located(unlimitedOr('integer', { min: 1, max: 1e6 }))),
        "the size of the caller's connection pool; further calls wait for a connection. For a store with `dns` or `proxy`, a handshake keeps its place until it ends. The calls of a server that have the same target " +
          'and the same settings share one connection pool (default: unlimited)',
      ),
    ),
  ),
  connectionTimeout: tunable(
    optionalPart(
      asChoice(located(quantity('duration'))),
      "the longest time that a call waits for a free connection when maxConnections are in use (default: until the call's timeout)",
    ),
  ),
  persistentConnections: persistentConnectionsField,
  sharedConnection: sharedConnectionField,
};

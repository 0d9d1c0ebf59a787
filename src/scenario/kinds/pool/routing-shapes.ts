/** How balancers of a pool see it, and from which servers they keep away. */
import type { Micros } from '../../../core/time.ts';
import type { HealthCheckSpec, MaxFailsSpec, OutlierEjectionSpec } from '../../../services/pool/pool.ts';
import { quantity, unlimitedOr } from '../../decode/quantity.ts';
import { decodeDefault, inherited, optional, record, required, withDefault } from '../../decode/record.ts';
import { truth } from '../../decode/scalars.ts';
import { refine, type Shape } from '../../decode/shape.ts';
import { DEFAULTS } from '../../defaults.ts';
import { entryOf } from '../../yaml/tree.ts';

const duration = quantity('duration');
const positive = quantity('duration', { above: 0 });
const inARow = quantity('integer', { min: 1, max: 1e6 });
const share = quantity('share', { min: 0, max: 1 });

export const balancersShape = record('{instances: 10, poll: 1s, propagation: 50ms, discovery: 1s}', {
  instances: withDefault(
    quantity('integer', { min: 1, max: 100_000 }),
    DEFAULTS.instances,
    'balancers on every client machine, each with a share of the requests; servers that call have one each',
  ),
  poll: withDefault(duration, DEFAULTS.now, 'how often they are told the load of the servers; 0s: always as it is'),
  propagation: withDefault(duration, DEFAULTS.now, 'how old the load is that they are told'),
  discovery: withDefault(duration, DEFAULTS.discovery, 'until they know of servers that came or went'),
  panicThreshold: optional(
    share,
    `where a smaller share of the servers is healthy, all get requests; 0%: never (default: 0%, and for Envoy's own balancers ${DEFAULTS.panicThreshold.text}: ${DEFAULTS.panicThreshold.source})`,
  ),
});

export const slowStartShape = record('a slow start such as {window: 30s}', {
  window: required(positive, 'until a server that is new to a balancer has its full weight'),
  aggression: withDefault(
    quantity('number', { above: 0, max: 100 }),
    DEFAULTS.aggression,
    '1: its share grows in a line; more: faster at first',
  ),
  least: withDefault(share, DEFAULTS.leastWeight, 'of its weight that it has from the start'),
});

const standardCheckTimeout = decodeDefault(positive, DEFAULTS.healthCheckTimeout.text);
const standardMaxTime = decodeDefault(positive, DEFAULTS.maxEjectionTime.text);

/** What holds where the file does not say it: it depends on the other time, so that neither makes the other meaningless. */
export const checkTimeoutFor = (every: Micros): Micros => Math.min(every, standardCheckTimeout().value);
export const maxEjectionTimeFor = (baseTime: Micros): Micros => Math.max(baseTime, standardMaxTime().value);

const healthChecks = record('health checks such as {every: 5s, timeout: 1s}', {
  every: withDefault(positive, DEFAULTS.healthCheckEvery, 'each balancer asks each server so often'),
  timeout: inherited(
    positive,
    DEFAULTS.healthCheckTimeout,
    'no answer within it is a failure; `every` where that is shorter',
  ),
  unhealthyAfter: withDefault(inARow, DEFAULTS.unhealthyAfter, 'failures in a row'),
  healthyAfter: withDefault(inARow, DEFAULTS.healthyAfter, 'successes in a row'),
});

export const healthChecksShape = refine(
  healthChecks,
  (written): HealthCheckSpec => ({ ...written, timeout: written.timeout ?? checkTimeoutFor(written.every) }),
);

const outlierEjection = record('outlier ejection such as {consecutiveFailures: 5}', {
  consecutiveFailures: withDefault(inARow, DEFAULTS.consecutiveFailures, 'requests that fail in a row eject a server'),
  baseTime: withDefault(positive, DEFAULTS.baseEjectionTime, 'for so long, times how often that has happened'),
  maxTime: inherited(positive, DEFAULTS.maxEjectionTime, 'and no longer; baseTime where that is longer'),
  maxShare: withDefault(
    share,
    DEFAULTS.maxEjected,
    'of the servers that may be ejected at a time; where that is less than one, none is',
  ),
});

const envoyEjectionShape = refine(
  outlierEjection,
  (written): OutlierEjectionSpec => ({ ...written, maxTime: written.maxTime ?? maxEjectionTimeFor(written.baseTime) }),
);

const maxFailsShape: Shape<MaxFailsSpec> = refine(
  record('rules of nginx such as {maxFails: 3, failTimeout: 30s}', {
    maxFails: withDefault(
      inARow,
      DEFAULTS.maxFails,
      'failures, each within failTimeout of the last, that leave a server out; timeouts and connection errors always count',
    ),
    failTimeout: withDefault(
      positive,
      DEFAULTS.failTimeout,
      'for so long; then one trial request is let through. Simplified: nginx counts whole seconds, so it waits up to 1s longer',
    ),
    http500: withDefault(
      truth,
      DEFAULTS.no,
      'error replies count as failures (proxy_next_upstream http_500). Simplified: retries follow the retry policy of the caller alone',
    ),
    http503: withDefault(
      truth,
      DEFAULTS.no,
      'refusals by an overloaded server count as failures (proxy_next_upstream http_503)',
    ),
  }),
  ({ http500, http503, ...rules }) => ({ ...rules, ...(http500 ? { http500 } : {}), ...(http503 ? { http503 } : {}) }),
);

const standardMaxFails = decodeDefault(maxFailsShape, '{}');
const NGINX = 'nginx';

/** Envoy's rules, or those of nginx by that name. */
export const outlierEjectionShape: Shape<OutlierEjectionSpec | MaxFailsSpec> = {
  what: `${envoyEjectionShape.what}, or ${NGINX}`,
  schema: (definitions) => ({
    anyOf: [
      envoyEjectionShape.schema(definitions),
      { const: NGINX },
      {
        type: 'object',
        additionalProperties: false,
        required: [NGINX],
        properties: { [NGINX]: { ...maxFailsShape.schema(definitions), description: 'as in nginx' } },
      },
    ],
  }),
  decode(node, reporter) {
    if (node.type === 'scalar' && node.text === NGINX) return standardMaxFails().value;
    const rules = node.type === 'map' && node.entries.length === 1 ? entryOf(node, NGINX) : undefined;
    if (rules !== undefined) return maxFailsShape.decode(rules.value, reporter);
    return envoyEjectionShape.decode(node, reporter);
  },
};

export const circuitBreakerShape = record('a circuit breaker such as {window: 10s, failures: 50%}', {
  window: withDefault(positive, DEFAULTS.breakerWindow, 'what answers are counted over'),
  minimum: withDefault(inARow, DEFAULTS.breakerMinimum, 'answers in the window before it may open'),
  failures: withDefault(
    quantity('share', { above: 0, max: 1 }),
    DEFAULTS.breakerFailures,
    'share of failures in the window at which it opens',
  ),
  open: withDefault(positive, DEFAULTS.breakerOpen, 'how long it lets nothing through'),
  probes: withDefault(
    inARow,
    DEFAULTS.breakerProbes,
    'requests that it then lets through; all must succeed to close it',
  ),
  maxInFlight: withDefault(
    unlimitedOr('integer', { min: 1, max: 1e9 }),
    DEFAULTS.unlimited,
    'requests that one balancer may have under way',
  ),
});

/** A `services.<name>` of kind pool: servers that queue and serve requests, and how callers reach them. */

import type { QueueSpec } from '../../../services/pool/pool.ts';
import { DISCIPLINES, type DisciplineName } from '../../../services/pool/queues/disciplines.ts';
import { algorithmShape } from '../../decode/algorithm-shape.ts';
import { either, optionalPart, orNone } from '../../decode/alternatives.ts';
import { forNodes, listOfParts } from '../../decode/collections.ts';
import { quantity, unlimitedOr } from '../../decode/quantity.ts';
import { randomDuration } from '../../decode/random-quantity.ts';
import { decodeDefault, longRecord, optional, record, required, withDefault } from '../../decode/record.ts';
import { choice, truth } from '../../decode/scalars.ts';
import { type Decoded, expectScalar, located, type Shape } from '../../decode/shape.ts';
import { DEFAULTS } from '../../defaults.ts';
import { callShape } from '../../format/call-policy-shape.ts';
import { placementFields } from '../../format/placement-fields.ts';
import { nodesShape, serviceKindField } from '../../format/service-fields.ts';
import type { Vocabulary } from '../../vocabulary.ts';
import { releaseShape } from './release-shape.ts';
import {
  balancersShape,
  circuitBreakerShape,
  healthChecksShape,
  outlierEjectionShape,
  slowStartShape,
} from './routing-shapes.ts';
import { scalingShape } from './scaling-shape.ts';

const NAMES = Object.keys(DISCIPLINES) as DisciplineName[];

const discipline = choice('discipline', NAMES);
const limit = quantity('integer', { min: 0, max: 1e9 });

const full: Shape<QueueSpec> = record('a queue such as {discipline: codel, limit: 100}', {
  discipline: withDefault(discipline, DEFAULTS.queue, `who is served next: ${NAMES.join(', ')}`),
  limit: withDefault(
    limit,
    DEFAULTS.poolQueueLimit,
    'requests that may wait; one more is refused (lifo: the oldest; priority: the lowest)',
  ),
  target: withDefault(quantity('duration', { min: 1 }), DEFAULTS.codelTarget, 'codel: a wait that is well'),
  interval: withDefault(
    quantity('duration', { min: 1 }),
    DEFAULTS.codelInterval,
    'codel: drops from the head once the wait has been above the target for so long',
  ),
});

const standard = decodeDefault(full, '{}');

const short: Shape<QueueSpec> = {
  what: `${NAMES.join(', ')} or a limit such as 100`,
  schema: (definitions) => ({ anyOf: [discipline.schema(definitions), limit.schema(definitions)] }),
  decode: (node, reporter) => {
    const scalar = expectScalar(node, short.what, reporter);
    if (scalar === undefined) return undefined;
    if (/^[\d.+-]/.test(scalar.text)) {
      const read = limit.decode(scalar, reporter);
      return read === undefined ? undefined : { ...standard().value, limit: read };
    }
    const read = discipline.decode(scalar, reporter);
    return read && { ...standard().value, discipline: read };
  },
};

const queueShape: Shape<QueueSpec> = either(short, full);

const count = (max = 1e6) => quantity('integer', { min: 1, max });
const share = quantity('share', { min: 0, max: 1 });
const duration = quantity('duration');

const hiccup = record('a hiccup such as {chance: 1%, time: 100ms}', {
  chance: required(share, 'of the attempts'),
  time: required(randomDuration, 'CPU time added to them, drawn anew for every attempt'),
});

const shedding = record('shedding such as {expectedWait: 200ms}', {
  expectedWait: required(duration, 'what would wait longer is refused on arrival'),
  exempt: withDefault(
    unlimitedOr('integer', { min: -1000, max: 1000 }),
    DEFAULTS.exempt,
    'requests of this priority or higher are never shed',
  ),
});

const startUp = record('a start such as {readiness: 5s, length: 30s, slowdown: 2}', {
  readiness: withDefault(randomDuration, DEFAULTS.readiness, 'from the start of a server until it takes requests'),
  length: withDefault(duration, DEFAULTS.now, 'how long it is slower than later, counted from there'),
  slowdown: withDefault(
    quantity('number', { min: 0, max: 1000 }),
    DEFAULTS.none,
    'requests take 1 + slowdown times as long at first, and linearly less until then',
  ),
});

export const poolShape = (vocabulary: Vocabulary) =>
  longRecord('pool', 'a pool such as {kind: pool, serviceTime: {exponential: 10ms}, balancer: power-of-two}', {
    kind: serviceKindField('pool', 'servers that queue and serve requests'),
    nodes: optional(nodesShape, 'machines that may run a server, one each; all nodes by default'),
    ...placementFields,
    spares: optional(
      located(quantity('integer', { min: 0, max: 1e6 })),
      'with nodes of its own: further nodes that stay free for replacements and drains (default: none)',
    ),
    initial: optional(
      located(quantity('integer', { min: 0, max: 1e6 })),
      'servers that are on at the start, ready and warm, spread over regions, zones and racks (default: all, or scaling.min with an autoscaler)',
    ),
    weights: optional(
      located(forNodes(quantity('number', { min: 1e-6, max: 1e6 }), '{n1: 5}')),
      'of the servers, for balancers that count them; 1 where nothing is said',
    ),
    serviceTime: required(
      randomDuration,
      'CPU time of a request on one core of nominal speed; the same in every attempt',
    ),
    hiccup: optionalPart(hiccup, 'what a server adds now and then: pauses, cache misses'),
    concurrency: optional(
      count(),
      'requests in progress at once on a server, others queue (default: the cores of its largest machine)',
    ),
    queue: withDefault(
      queueShape,
      { text: DEFAULTS.queue.text, source: DEFAULTS.queue.source },
      'who is served next, and how many may wait',
    ),
    shedding: optionalPart(shedding, 'refuses on arrival what would wait too long'),
    dropExpired: withDefault(truth, DEFAULTS.dropExpired, 'drops queued requests whose caller has given up by now'),
    startUp: withDefault(startUp, { text: '{}', source: 'see its keys' }, 'how a server that has started gets going'),
    drain: withDefault(duration, DEFAULTS.drain, 'how long a server that is to stop may finish what it has'),
    calls: withDefault(
      listOfParts('a list of calls such as {target: store, timeout: 200ms}', callShape),
      { text: '[]', source: 'none' },
      'services that it calls for a request, in this order, after the computing',
    ),
    balancer: withDefault(
      algorithmShape('balancer', vocabulary.balancing),
      DEFAULTS.balancer,
      'who gets the next request',
    ),
    balancers: withDefault(
      balancersShape,
      { text: '{}', source: 'see its keys' },
      'how many balancers there are, and what they know',
    ),
    healthChecks: optionalPart(healthChecksShape, 'requests that find out which servers are down; none by default'),
    outlierEjection: optionalPart(
      located(outlierEjectionShape),
      'keeps requests from servers that fail again and again; none by default',
    ),
    slowStart: optionalPart(
      slowStartShape,
      'new servers get less at first, from balancers that count weights; none by default',
    ),
    circuitBreaker: optionalPart(circuitBreakerShape, 'keeps requests from a pool that fails; none by default'),
    autoscaler: optional(
      located(orNone(algorithmShape('autoscaler', vocabulary.autoscaling))),
      'how many servers there are; none by default: `initial`',
    ),
    scaling: optional(located(scalingShape), 'with an autoscaler: its bounds, what it knows, and what machines cost'),
    price: withDefault(
      quantity('number', { min: 0, max: 1e9 }),
      DEFAULTS.price,
      'US dollars an hour of one of its machines, while it is on or being provisioned',
    ),
    releases: withDefault(
      listOfParts('a list of releases such as {at: 1h, batch: 25%}', releaseShape),
      { text: '[]', source: 'none' },
      'rolling releases',
    ),
    transport: withDefault(
      choice('transport', ['stream', 'datagram']),
      DEFAULTS.transport,
      'stream: in order, like TCP. datagram: may be lost, duplicated, reordered',
    ),
    requestSize: withDefault(quantity('size', { max: 1e9 }), DEFAULTS.messageSize, 'on the wire, beside the headers'),
    responseSize: withDefault(quantity('size', { max: 1e9 }), DEFAULTS.messageSize, 'on the wire, beside the headers'),
  });

export type PoolDraft = Decoded<ReturnType<typeof poolShape>>;

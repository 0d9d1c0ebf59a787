/** The errors and warnings about scenario files that concern no single kind of service. A kind has its own in `service-kinds/<kind>/`. */

import type { FaultKind } from '../engine/faults/fault-kind.ts';
import { PERCENTILE_FORM } from '../engine/measure/percentiles.ts';
import { trafficHint } from '../engine/measure/traffic-metrics.ts';
import { anyOf, count, list, oneOf, quote, say } from './problems/phrases.ts';
import type { Problem } from './problems/problem.ts';

/** `in services.store`, or nothing for the file as a whole. */
const inside = (path: string): string => (path === '' ? '' : ` in ${path}`);

const percent = (share: number): string => `${Number((share * 100).toPrecision(6))} %`;

const SYNTAX: Readonly<Record<string, string>> = {
  TAB_AS_INDENT: 'a tab cannot indent in YAML: use spaces',
  BAD_INDENT: 'the indentation is wrong, or a bracket above is not closed',
  MISSING_CHAR: 'a closing quote or bracket, a comma or a space is missing',
  BLOCK_AS_IMPLICIT_KEY: 'a second "key: value" on one line: put it on a line of its own, or the text in quotes',
  BLOCK_IN_FLOW: 'a block cannot be nested in { } or [ ]: write it with brackets too',
  MULTILINE_IMPLICIT_KEY: 'this line is not a "key: value": is a colon or a space after it missing?',
  KEY_OVER_1024_CHARS: 'a key is longer than 1024 characters: is a bracket or quote not closed?',
  BAD_SCALAR_START: 'a string cannot start with this character: put it in quotes',
  BAD_DQ_ESCAPE: 'unknown escape in a double-quoted string: use single quotes, or double the backslash',
  BAD_DIRECTIVE: 'a line that starts with % is a YAML directive: put the text in quotes',
  NON_STRING_KEY: 'a key must be a plain word',
  MULTIPLE_ANCHORS: 'a value can have only one &anchor',
  MULTIPLE_TAGS: 'tags such as !name have no meaning in a scenario: remove the tag',
};

const METRIC_EXAMPLE = 'an expectation such as availability.time >= 99.99% or failover.p99 < 4s';

/** The key that an unknown one stands for. */
export interface KeyHint {
  readonly path: string;
  /** The path of the mapping in which `path` starts. Absent: the mapping that has the unknown key. */
  readonly holder?: string;
  /** An entry of that mapping, as YAML text. */
  readonly example?: string;
  /** Keys that are about as likely. */
  readonly others?: readonly string[];
  /** It is far away, or only a part of the unknown key has led to it, so the message also lists the keys. */
  readonly isUncertain?: boolean;
}

function printHint({ path, holder, example, others = [] }: KeyHint): string {
  const place = holder === undefined ? '' : inside(holder) || ' at the top level';
  const alternatives = others.length === 0 ? '' : ` (or ${others.map(quote).join(' or ')})`;
  return `${quote(path)}${place}${alternatives}${example === undefined ? '' : `, as in \`${example}\``}`;
}

/** The names of the language are few enough to be listed in full. */
const allOf = (names: readonly string[], topic?: string): string => {
  if (names.length <= 1) return names.length === 0 ? 'no keys here' : quote(names[0]);
  return `one of ${names.join(', ')}${topic === undefined ? '' : `; \`fivenines list ${topic}\` describes them`}`;
};

const hintOrAll = (
  hint: KeyHint | string | undefined,
  known: readonly string[],
  topic?: string,
): Pick<Problem, 'expected' | 'suggestion'> => {
  if (hint === undefined) return { expected: allOf(known, topic) };
  if (typeof hint === 'string') return { suggestion: quote(hint) };
  return { ...(hint.isUncertain && { expected: allOf(known, topic) }), suggestion: printHint(hint) };
};

export const messages = {
  // The YAML underneath.
  syntax: (code: string, detail: string) =>
    say('syntax', SYNTAX[code] ?? `not valid YAML here: ${detail.replace(/\s+/g, ' ').slice(0, 120)}`),
  macLineEnds: () =>
    say('syntax', 'this line ends with a carriage return alone, as on old Macs, and is read as one with the next', {
      expected: 'the line ends LF or CRLF: save the file with one of them',
    }),
  noBreakSpace: () =>
    say('syntax', 'this is a no-break space, as web pages and chats use it, which YAML does not take for a space', {
      expected: 'plain spaces: replace every U+00A0 and U+202F in the file',
    }),
  duplicateKey: (key: string, line: number) => say('duplicate-key', `${quote(key)} is already defined on line ${line}`),
  quoteNotClosed: () => say('syntax', 'this quote is never closed'),
  severalDocuments: () => say('syntax', 'a second document starts here', { expected: 'one scenario per file' }),
  unknownAlias: (name: string, known: readonly string[]) =>
    say('syntax', `no &${name} is defined before this alias`, known.length > 0 ? oneOf(known) : {}),
  aliasesExpandTooFar: () => say('too-large', 'the file has too many values once its aliases are expanded'),
  tag: (tag: string) =>
    say('unsafe-yaml', `tags have no meaning in a scenario: remove ${quote(tag.replace('tag:yaml.org,2002:', '!!'))}`, {
      expected: 'a value without a tag',
    }),
  fileTooLarge: (length: number, limit: number) =>
    say('too-large', `the file has ${length} characters, more than ${limit}`, {
      expected: 'long lists of arrivals in a CSV file',
    }),
  tooDeep: (limit: number) => say('unsafe-yaml', `the file nests more than ${limit} levels deep`),
  noSource: () =>
    say('wrong-type', 'parseScenario takes an object with the name and the text of a file', {
      expected: "parseScenario({ name: 'mine.yaml', text })",
    }),
  emptyFile: () =>
    say('empty-file', 'the file is empty', {
      expected: 'a mapping with duration, topology, services and clients',
    }),

  // Shapes.
  wrongType: (found: string, path: string, expected: string) =>
    say(
      'wrong-type',
      found === '' ? `${path} has no value` : path === '' ? `the file holds ${found}` : `${path} is ${found}`,
      { expected },
    ),
  unknownKey: (key: string, path: string, hint: KeyHint | undefined, known: readonly string[], topic?: string) =>
    key === '<<'
      ? say('unknown-key', 'YAML 1.2 has no merge key <<', {
          expected: 'an alias for a whole value, or the keys written out',
        })
      : say('unknown-key', `unknown key ${quote(key)}${inside(path)}`, hintOrAll(hint, known, topic)),
  missingKey: (key: string, path: string, what: string) =>
    say('missing-key', `${path === '' ? 'the scenario' : path} needs the key "${key}"`, { expected: what }),
  unknownName: (what: string, name: string, nearest: string | undefined, known: readonly string[], topic?: string) =>
    say('unknown-name', `unknown ${what} ${quote(name)}`, hintOrAll(nearest, known, topic)),
  /** For a key that says what its mapping is: a distribution, an algorithm, a kind of fault. */
  unknownVariant: (what: string, key: string, hint: KeyHint | undefined, known: readonly string[], topic?: string) =>
    say('unknown-name', `unknown ${what} ${quote(key)}`, hintOrAll(hint, known, topic)),
  withoutVariant: (written: string, path: string, variant: string) =>
    say('wrong-type', `${path} is ${quote(written)}`, { suggestion: `\`{${variant}: ${written}}\`` }),
  closedLoopAsArrivals: (callers: string) =>
    say('conflict', 'a closed loop has no arrivals: each of its callers waits for a response', {
      suggestion: `\`kind: closed, concurrency: ${callers}\` instead of arrivals`,
    }),
  offIsNone: (written: string, path: string) =>
    say('wrong-type', `${path} is ${quote(written)}`, { suggestion: quote('none') }),
  /** `replay`: the call that the file says it was made with, if that loads plug-ins. */
  unknownAlgorithm: (
    what: string,
    name: string,
    nearest: string | undefined,
    known: readonly string[],
    {
      topic,
      replay,
      pluggable = true,
    }: { readonly topic?: string; readonly replay?: string; readonly pluggable?: boolean } = {},
  ) => {
    const message = `unknown ${what} ${quote(name)}`;
    if (!pluggable) return say('unknown-name', message, hintOrAll(nearest, known, topic));
    if (replay !== undefined) return say('unknown-name', message, { expected: `its plug-in, as in: ${replay}` });
    if (nearest !== undefined) return say('unknown-name', message, { suggestion: quote(nearest) });
    return say('unknown-name', message, {
      expected: `${allOf(known)}, or a name that a --plugin registers${topic === undefined ? '' : `; \`fivenines list ${topic}\` describes them`}`,
    });
  },
  badName: (name: string) =>
    say('bad-name', `${quote(name)} cannot be a name`, {
      expected: 'letters, digits, - and _, at most 64, such as eu-west-1',
    }),
  nameTaken: (what: string, name: string) => say('conflict', `another ${what} has the name ${quote(name)} already`),
  notTrueOrFalse: (text: string) =>
    say('wrong-type', `${quote(text)} is not true or false`, { expected: 'true or false' }),
  oneOfNeeded: (what: string, names: readonly string[]) =>
    say('missing-key', `no ${what} is given`, { expected: `one of ${list(names)}` }),
  onlyOneOf: (what: string, first: string) =>
    say('conflict', `only one ${what} can be given, and "${first}" is there already`),

  // Quantities.
  badQuantity: (message: string) => say('bad-quantity', message),
  tooSmall: (written: string, bound: string) =>
    say('out-of-range', `${quote(written)} is too small`, { expected: bound }),
  tooLarge: (written: string, bound: string) =>
    say('out-of-range', `${quote(written)} is too large`, { expected: bound }),
  notARange: (written: string, expected: string) =>
    say('bad-quantity', `${quote(written)} is not a range`, { expected }),
  rangeInParts: (path: string, range: string) =>
    say('wrong-type', `${path} is not written as a range`, { suggestion: quote(range) }),
  rangeBackwards: (written: string, swapped: string) =>
    say('out-of-range', `the range ${quote(written)} runs backwards`, { suggestion: quote(swapped) }),
  p99BelowMedian: () => say('out-of-range', 'p99 is below the median', { expected: 'p99 at or above the median' }),
  normalBelowZero: (deviations: number) =>
    say('out-of-range', 'the mean is too far below zero: almost all samples would be negative', {
      expected: `a mean at or above -${deviations} standard deviations`,
    }),
  lowAboveHigh: () => say('out-of-range', 'low is above high', { expected: 'low at or below high' }),
  notAQuantile: (key: string) =>
    say('unknown-key', `${quote(key)} is not a quantile`, { expected: 'p0 to p100, such as p50 or p99.9' }),
  quantilesDescend: () =>
    say('out-of-range', 'this value is below that of a lower quantile', {
      expected: 'values that increase with the quantile',
    }),
  sameQuantile: () =>
    say('duplicate-key', 'this quantile is already given in another spelling', {
      expected: 'one value for each quantile',
    }),
  quantileEndsMissing: () =>
    say('missing-key', 'an empirical distribution needs its minimum and maximum', {
      expected: 'p0 (the smallest value) and p100 (the largest)',
    }),
  weightsOff: (what: string, total: number) =>
    say('out-of-range', `${what} add up to ${percent(total)}`, { expected: 'exactly 100 %' }),
  moreHotThanKeys: () =>
    say('out-of-range', 'there are more hot keys than keys', { expected: 'hot at or below count' }),
  countBesideZipfOnly: (kind: string) =>
    say('conflict', `only zipf takes count as a sibling key: put it inside ${kind}`, {
      expected: `{${kind}: {count: …}}`,
    }),

  // Topology.
  noNodes: () =>
    say('missing-key', 'the topology does not say how many nodes there are', {
      expected: 'nodes: 5, zones: {a: {nodes: 3}, …} or regions: {eu: {zones: …}}',
    }),
  noNodesBesideOverrides: () =>
    say('missing-key', 'this nodes key only overrides single nodes, and the number of nodes is not given', {
      expected: 'zones: {a: {nodes: 5}} beside nodes: {…}',
    }),
  oneOfNodesZonesRegions: (first: string) =>
    say('conflict', `the nodes are given by "${first}" already`, {
      expected: 'one of a number of nodes, zones or regions',
    }),
  nodesOrRacks: (path: string) =>
    say('conflict', `${path} has both nodes and racks`, { expected: 'nodes, or racks that hold them' }),
  placeWithoutNodes: (path: string, expected: string) => say('missing-key', `${path} has no nodes`, { expected }),
  noServices: () =>
    say('missing-key', 'the scenario has no services', {
      expected: 'at least one, such as {store: {kind: replicated-store, consensus: raft}}',
    }),
  tooManyNodes: (nodes: number, limit: number, memory: string) =>
    say(
      'too-costly',
      `${count(nodes)} nodes are more than can be simulated: they would take about ${memory} of memory`,
      {
        expected: `at most ${count(limit)}, with --force as well`,
      },
    ),
  sameRegion: (region: string) =>
    say('conflict', `a round trip from ${region} to itself`, { expected: 'cross-zone, for links within a region' }),
  tooManyRegions: (regions: number, limit: number) =>
    say('too-costly', `a table of round trips for ${count(regions)} regions`, {
      expected: `at most ${count(limit)} regions`,
    }),
  unmeasuredRegion: (region: string, cloud: string, nearest: string | undefined) =>
    say(
      'questionable',
      `the round trips of ${cloud} have no region ${quote(region)}: the cross-region latency applies to it`,
      {
        suggestion: nearest,
        expected: 'one of the regions that `fivenines list topology` names, or your own table such as {eu: {us: 68ms}}',
      },
    ),
  noMeasuredRegions: (cloud: string, known: readonly string[]) =>
    say('conflict', `the round trips of ${cloud} apply to no pair of the regions`, {
      expected: `at least two regions with names such as ${list(known)}`,
    }),
  sameDistance: (offer: { cloud: string; date: string; source: string } | undefined) =>
    say(
      'questionable',
      'these names are those of cloud regions, but every pair of them gets the same default latency',
      {
        expected:
          offer === undefined
            ? 'their distances in topology.links.round-trips, such as {eu: {us: 68ms}}'
            : `links: {round-trips: ${offer.cloud}} in the topology, for the round trips that were measured in ${offer.date} (${offer.source})`,
      },
    ),
  roundTripMissing: (from: string, to: string) =>
    say('questionable', `no round trip between ${from} and ${to}: the cross-region latency applies`),

  // References.
  unknownReference: (what: string, name: string, nearest: string | undefined, known: readonly string[]) =>
    say(
      'unknown-reference',
      `there is no ${what} ${quote(name)}`,
      known.length === 0 ? { expected: `a ${what} that the scenario defines; it defines none` } : oneOf(known, nearest),
    ),
  /** `hint`: the key beside it that takes the number. */
  numberOfNodes: (written: string, hint: KeyHint | undefined) =>
    say(
      'unknown-reference',
      `there is no node ${quote(written)}`,
      hint === undefined
        ? { expected: 'nodes by name, such as n1..n3, and not their number' }
        : { suggestion: printHint(hint) },
    ),
  ambiguousZone: (name: string, candidates: readonly string[]) =>
    say('unknown-reference', `more than one region has a zone ${quote(name)}`, {
      expected: `one of ${list(candidates)}`,
    }),
  badNodeRange: (text: string) =>
    say('bad-target', `${quote(text)} is not a range of nodes`, {
      expected: 'two nodes that exist, the first before the last, such as n1..n3',
    }),
  emptySelection: (what: string) => say('missing-key', `no node is left for ${what}`, { expected: 'at least one' }),
  twoRoles: (node: string, first: string, second: string) =>
    say('conflict', `${node} cannot be both in ${first} and in ${second}`),
  repeatedNode: (node: string) => say('conflict', `${node} is listed twice`),
  oneNodeOnly: (key: string) =>
    say('wrong-type', `${key} takes one node`, { expected: 'the name of a node such as n3' }),
  oneServiceOnly: () => say('wrong-type', 'a client calls one service', { expected: 'the name of a service' }),
  neverHappens: (time: string, end: string) =>
    say('questionable', `${time} is after the end of the run (${end}): it never happens`),

  /** `warmup`: undefined if none is long enough. */
  stillLearning: (subject: string, algorithm: string, warmup: string | undefined) =>
    say(
      'questionable',
      `${subject}, ${algorithm}, is still learning during the measured period${warmup === undefined ? '' : `: set warmup to ${warmup} or more`}`,
    ),

  littleEffect: (key: string, [why, expected]: readonly [string, string]) =>
    say('questionable', `${key} can have little effect: ${why}`, { expected }),
  noEffect: (key: string, [why, expected]: readonly [string, string]) =>
    say('no-effect', `${key} has no effect: ${why}`, { expected }),

  /** `unwritten`: the option that is to change, where the file does not have it. */
  optionConflict: (message: string, expected: string, unwritten?: string) =>
    say('conflict', message, {
      expected: unwritten === undefined || expected.includes(unwritten) ? expected : `${unwritten}: ${expected}`,
    }),

  answersNoCalls: (service: string, kind: string) =>
    say('conflict', `${service} is a ${kind}: it cannot be called`, { expected: 'a pool or a replicated store' }),
  listDoesNotMatch: (what: string, found: number, nodes: number) =>
    say(
      'conflict',
      `${what} has ${found === 1 ? 'one value' : `${count(found)} values`} for ${nodes === 1 ? 'one node' : `${count(nodes)} nodes`}`,
      {
        expected: 'one for each node, in their order, or a mapping such as {n1: …}',
      },
    ),
  notANodeOfIt: (node: string) =>
    say('unknown-reference', `${node} is not a node of this service`, { expected: 'a node that the service runs on' }),

  // Clients.
  nothingToScript: (service: string, kind: string) =>
    say('conflict', `${service} is a ${kind}: there is nothing to read or write`, {
      expected: 'arrivals or concurrency, or a replicated store as target',
    }),
  ignoredByTarget: (key: string, service: string) =>
    say('no-effect', `${key} does not apply to ${service}: its requests do not depend on it`),
  clientKindUnclear: () =>
    say('missing-key', 'this client has no workload', {
      expected:
        'arrivals: {poisson: 10/s} (open), concurrency: 10 (closed: users who wait for each reply), every: 1s (probe) or operations (scripted)',
    }),
  notForKind: (key: string, kind: string, belongs: string) =>
    say('conflict', `${key} does not apply to a client of kind ${kind}`, {
      expected: `kind: ${belongs}, or no ${key}`,
    }),
  neededByKind: (key: string, kind: string, example: string) =>
    say('missing-key', `a client of kind ${kind} needs the key "${key}"`, {
      expected: `${key}: ${example}, for example`,
    }),
  attemptBeyondTimeout: () =>
    say('out-of-range', 'the timeout of one attempt is longer than that of the whole request', {
      expected: 'attemptTimeout at or below timeout',
    }),
  sharedMetric: (service: string, metric: string, algorithms: readonly string[]) =>
    say('conflict', `${algorithms.join(' and ')} would both record policies.${service}.${metric}`, {
      expected: 'another name in the `metrics` of one of them',
    }),
  callCycle: (services: readonly string[]) =>
    say('conflict', `services call each other in a cycle: ${list(services)}`, {
      expected: 'calls without a cycle',
    }),
  asyncWithoutQueue: (service: string) =>
    say('conflict', `only a call to a queue is asynchronous, and ${service} is none`, {
      expected: `a service of kind queue as the target, and consumes at ${service}`,
    }),
  nothingToWrite: (service: string, kind: string) =>
    say('conflict', `${service} is a ${kind}: there is nothing to write`, {
      expected: 'no write, or a store, a cache or the origin of a cache',
    }),
  hedgeOnStore: () =>
    say('conflict', 'a replicated store has one leader: a hedged request would go to the same node', {
      expected: 'no hedge, or a pool as target',
    }),
  forPoolsOnly: (key: string) =>
    say('conflict', `${key} do not apply to a replicated store`, { expected: 'a pool as target' }),
  hedgedWrite: (service: string) =>
    say('conflict', `a hedged write to ${service} would be applied twice`, { expected: 'retry, or hedge on a read' }),
  noConnectionPool: () =>
    say('no-effect', 'connectionTimeout has no effect: no call waits for a connection', {
      expected: 'maxConnections beside it',
    }),
  waitsForMore: (waitFor: number, calls: number) =>
    say(
      'out-of-range',
      `it waits for ${count(waitFor)} answers, and makes only ${count(calls)} ${calls === 1 ? 'call' : 'calls'}`,
      {
        expected: 'waitFor at or below count',
      },
    ),
  unknownEndpoint: (service: string, name: string, nearest: string | undefined, known: readonly string[]) =>
    say(
      'unknown-reference',
      `${service} has no endpoint ${quote(name)}`,
      known.length === 0
        ? { expected: `no endpoint, or \`endpoints\` in a pool: ${service} has none` }
        : oneOf(known, nearest),
    ),
  limitsOnStoreClient: (client: string, store: string) =>
    say(
      'conflict',
      `${client} calls the store ${store} directly, but limits and breakers apply only to the calls of services to a store`,
      {
        expected: `a pool between them, with calls: [{target: ${store}}]`,
      },
    ),
  beyondRateLimit: (service: string, rate: string, limit: string) =>
    say('questionable', `${service} is offered ${rate} requests a second, and its rate limit admits ${limit}`, {
      expected: 'less load or a higher rateLimit, unless the refusals are intended',
    }),
  onlyAttempt: () =>
    say('no-effect', 'attemptTimeout has no effect: the only attempt may last until timeout', {
      expected: 'a shorter timeout, or more attempts such as retry: {attempts: 3}',
    }),
  timeoutNeverRetried: () =>
    say('questionable', 'a request that gets no answer is never retried: its first attempt may use the whole timeout', {
      expected: 'an attemptTimeout below timeout, or equal to it if only errors are to be retried',
    }),
  notForScripts: (key: string) =>
    say('conflict', `${key} does not apply to a scripted client: its operations say what it does`),
  notForOperation: (key: string, operation: string) =>
    say('conflict', `${key} does not apply to a ${operation}`, {
      expected: key === 'value' ? 'a write, a cas or an append' : 'a cas',
    }),
  oneZoneOnly: () => say('conflict', 'a scripted client has one machine', { expected: 'one zone' }),
  notATimeout: (written: string) =>
    say('bad-quantity', `${quote(written)} is not a timeout`, {
      expected: 'a duration above 0, or none to wait for ever',
    }),
  probeWithoutTimeout: () =>
    say('conflict', 'a probe needs a timeout: the service counts as down while probes get no answer within it', {
      expected: 'a duration such as 1s',
    }),
  notForProbes: (key: string) => say('conflict', `${key} does not apply to a probe: it writes a key per zone`),

  // Faults.
  alertWithoutRule: (rules: readonly string[]) =>
    say('missing-key', 'this alert has no condition', {
      expected: `${rules.join(' or ')}, as in {expr: errors > 5%, for: 10min}`,
    }),
  faultWithoutKind: (names: readonly string[]) =>
    say('missing-key', 'this fault has no kind', { expected: `a key such as ${list(names, 'faults')}` }),
  badTarget: (message: string) => say('bad-target', message),
  placeWithoutLevel: (level: string, name: string) =>
    say('bad-target', `${quote(name)} alone is not a target`, { suggestion: quote(`${level} ${name}`) }),
  /** `hasWindow`: it has `from` or `to`. */
  faultWithoutSchedule: (hasWindow: boolean) =>
    say('missing-key', 'this fault has no schedule', {
      expected: hasWindow
        ? 'at and until in place of from and to, which only limit when a recurring fault may start'
        : 'at, every or mtbf',
    }),
  toEndsNothing: () =>
    say('no-effect', 'to does not end the fault: it is the latest time at which one may start', {
      expected: 'until, for the time at which the fault ends',
    }),
  endsHalfway: (kind: string, takes: string) =>
    say('questionable', `this ends the ${kind} early: it takes ${takes} for all its nodes`, {
      expected: `no end, since the fault ends by itself; \`fivenines list faults\` has the keys that set its pace`,
    }),
  allAtOnce: (kind: string, target: string) =>
    say(
      'questionable',
      `${quote(target)} starts a separate ${kind} for each at the same moment, so all are down at once`,
      {
        expected: 'one target for all, such as nodes of web, and down: 5s for the time that each node is down',
      },
    ),
  loadAsFault: (key: string) =>
    say('unknown-name', `${quote(key)} is no fault: more load is a step in the arrivals of a client`, {
      expected: 'arrivals: {schedule: [{rate: 20/s}, {at: 1min, rate: 100/s, for: 2min}]} at the client',
    }),
  repairMissing: () =>
    say('missing-key', 'mtbf needs repair', {
      expected:
        'repair: how long it is down, such as 10min, or repair rules at the top of the file, such as repair: people',
    }),
  repairWithoutControlPlane: () =>
    say('conflict', 'repair needs the control plane to detect failures, and it is turned off', {
      expected: 'controlPlane: kubernetes, or repair: none',
    }),
  repairWithoutMtbf: () => say('conflict', 'repair belongs to mtbf', { expected: 'for: how long it lasts' }),
  repairConcurrencyWithoutRepair: () =>
    say('conflict', 'repairConcurrency needs mtbf and repair', {
      expected: 'a fault such as {crash: each node, mtbf: {exponential: 10h}, repair: 2h, repairConcurrency: 1}',
    }),
  oneFailureAtATime: () =>
    say('no-effect', 'repairConcurrency has no effect, because the target fails and is repaired as a whole', {
      expected: 'a target such as each node or each rack',
    }),
  repairerStaysBusy: () =>
    say(
      'questionable',
      'a failure that a heal or a repair rule ends early still occupies its repairer for the whole repair time',
    ),
  lengthWithMtbf: (key: string) =>
    say('conflict', `${key} does not go with mtbf`, { expected: 'repair: how long it is down' }),
  lengthOfMoment: (kind: string) => say('conflict', `${kind} is instantaneous, so it cannot have a duration`),
  failsInStep: (mean: string) =>
    say('questionable', 'mtbf is a constant, so all targets fail at the same moment', {
      expected: `a distribution for independent failures, such as mtbf: {exponential: ${mean}}`,
    }),
  nothingEnds: (kind: string) =>
    say('questionable', `nothing ever ends this ${kind}: the affected nodes accumulate and never recover`, {
      expected: 'for: how long it lasts, such as 30s; or mtbf and repair; or limit: 1',
    }),
  nobodyThere: (kind: string) =>
    say('no-effect', `${kind} has no effect here: no service runs on it`, {
      expected: 'a machine that runs a service',
    }),
  nothingToSlow: (kind: string) =>
    say('no-effect', `${kind} slows nothing down here: no service on it takes CPU time`, {
      expected: 'a machine that runs a pool or a store, or the fault delay or pause',
    }),
  nothingToBreak: (kind: string, needs: NonNullable<FaultKind['needs']> | 'store') => {
    const [reason, expected] = {
      disk: [
        ' here: no service on it holds data',
        'a machine that runs a replica, or a plug-in kind with holdsData: true',
      ],
      store: [' here: it damages only services that can be backed up', 'the nodes of a store or a file system'],
      cache: [' here: the target has no cache', 'the nodes of a cache, or of a pool with a local cache'],
      datagrams: [
        ': only datagrams are duplicated or reordered, and every service here uses streams',
        'transport: datagram at a service',
      ],
    }[needs];
    return say('no-effect', `${kind} has no effect${reason}`, { expected });
  },
  spreadsNowhere: (kind: string) =>
    say(
      'no-effect',
      `burst has no effect: ${kind} is not a fault of single machines, so it cannot spread to their neighbours`,
    ),
  forAndUntil: () => say('conflict', 'both for and until are given', { expected: 'one of them' }),
  untilNeedsOneTime: () =>
    say('conflict', 'until needs a single time in "at"', { expected: 'for: how long each lasts' }),
  untilBeforeStart: () => say('out-of-range', 'the fault ends before it starts', { expected: 'until after at' }),
  fromAfterTo: () => say('out-of-range', '"to" is before "from"', { expected: 'from before to' }),
  oneSubject: (kind: string, subject: string) =>
    say('wrong-type', `${kind} takes one ${subject}`, { expected: `the name of a ${subject}` }),

  // Expectations.
  badExpectation: (text: string) => say('bad-expectation', `cannot read ${quote(text)}`, { expected: METRIC_EXAMPLE }),
  unknownMetric: (metric: string, nearest: string | undefined, known: readonly string[]) =>
    say('bad-expectation', `unknown metric ${quote(metric)}${trafficHint(metric)}`, oneOf(known, nearest, 'metrics')),
  ambiguousMetric: (metric: string, choices: readonly string[]) =>
    say('bad-expectation', `${quote(metric)} can mean several metrics`, oneOf(choices)),
  expectationInWords: (text: string, meant: string) =>
    say('bad-expectation', `${quote(text.trim())} names no metric`, { suggestion: meant }),
  invalidPercentile: (written: string) =>
    say('bad-expectation', `${written} is no percentile`, { expected: PERCENTILE_FORM }),
  timeWithoutProbe: (metric: string) =>
    say('questionable', `${metric} is measured by probes, and there is none, so this expectation will fail`, {
      expected: 'availability.requests, or a client with kind: probe',
    }),
  downtimeWithoutProbe: (metric: string) =>
    say('questionable', `${metric} is measured by probes, and there is none, so it is 0 even if requests fail`, {
      expected: 'availability.requests.lost, or a client with kind: probe',
    }),
  unknownOperator: (operator: string) =>
    say('bad-expectation', `unknown comparison ${quote(operator)}`, { expected: 'one of <, <=, ==, !=, >=, >' }),
  badExpectedValue: (metric: string, message: string) => say('bad-expectation', `${metric}: ${message}`),

  // Comparisons.
  untilBesideTipping: () =>
    say('conflict', 'a tipping map has no intervals that until could narrow', {
      expected: 'runs: the seeds of each cell',
    }),
  nothingVaried: () =>
    say('missing-key', 'a comparison varies something', {
      expected: 'vary: {services.web.balancer: [random, power-of-two]}, for example',
    }),
  badSpacing: (message: string) => say('bad-quantity', message),
  noValues: () => say('missing-key', 'there is nothing to compare', { expected: 'two values or more' }),
  valueTwice: (text: string) => say('conflict', `${quote(text)} is there already`),
  commonToVariants: (key: string) =>
    say('conflict', `${key} cannot be varied: all variants share it, so that runs can be paired by seed`, {
      expected: 'a path into the topology, services, clients, jobs or faults',
    }),
  axesOverlap: (other: string) =>
    say('conflict', `${quote(other)} is varied too, and one of the two is part of the other`),
  rangeNeedsSteps: () =>
    say('conflict', 'a range without steps is searched, but controls, tipping, answer and claims need fixed values', {
      expected: 'a list, or a number of steps as in 2..10:5',
    }),
  gridTooLarge: (variants: number, runs: number, events: number, expandable: boolean) =>
    say(
      'too-costly',
      `${count(variants)} variants with ${runs === 1 ? 'one run' : `${count(runs)} runs`} each would take about ${count(Number(events.toPrecision(2)))} events`,
      {
        expected: expandable
          ? 'fewer values, or --force to run it anyway'
          : 'fewer values or fewer runs, with --force as well',
      },
    ),
  badUntil: (text: string) =>
    say('bad-expectation', `cannot read ${quote(text)}`, {
      expected: 'a metric and the half-width of its interval, such as availability.time ± 0.01%',
    }),

  // Checks.
  livenessBeyondEnd: (due: string, end: string) =>
    say('out-of-range', `the run ends (${end}) before liveness is due (${due})`, {
      expected: 'after + within at or below the duration',
    }),
  nobodyWrites: (after: string) =>
    say('questionable', `no client writes after ${after}, so liveness cannot be checked`),

  jobsElsewhere: (service: string, kind: string) =>
    say('conflict', `${service} is a ${kind}: it runs no jobs`, { expected: 'a service of kind batch' }),
  versionOfNothing: (version: string, known: readonly string[]) =>
    say('unknown-name', `no store on these machines has a protocol with a version ${quote(version)}`, {
      expected: known.length === 0 ? 'a replicated store with a consensus protocol' : anyOf(known),
    }),
  rollbackOfNothing: () =>
    say('conflict', 'there is nothing to roll back', {
      expected: 'version: the version to upgrade to, such as raft-2',
    }),
  rollbackTooEarly: () => say('out-of-range', 'the rollback comes before the upgrade', { expected: 'a time after at' }),
  notAReplica: (node: string, service: string) =>
    say('unknown-reference', `${node} runs no replica of ${service}`, {
      expected: 'one of its voters, learners or spares',
    }),
  roleOfNoStore: (service: string) =>
    say('bad-target', `${service} is not a replicated store: it has no leader, followers or majority`, {
      expected: `the target "nodes of ${service}" (all at once) or "each node of ${service}" (independently)`,
    }),

  // Recorded jobs. Other messages about recordings are in files/messages.ts.
  forJobsOnly: (key: string) =>
    say('conflict', `${key} does not apply to clients: only jobs have it`, { expected: `no ${key}` }),
  recordedAlready: (key: string) =>
    say('conflict', `the trace already gives ${key} for each job`, { expected: `${key} here or in arrivals` }),

  // Overrides.
  badOverridePath: (path: string) =>
    say('bad-override', `${quote(path)} is not a path`, {
      expected: 'keys and indexes such as services.store.consensus or faults.0.for',
    }),
  overrideThroughScalar: (path: string) =>
    say('bad-override', `${path} is not a mapping or list`, { expected: 'a path that ends there' }),
  noSuchIndex: (path: string, count: number) =>
    say('bad-override', `${path} has ${count === 0 ? 'no items' : count === 1 ? 'one item' : `${count} items`}`, {
      expected: count === 0 ? 'another path' : count === 1 ? `${path}[0]` : `an index from 0 to ${count - 1}`,
    }),
  emptyOverride: (path: string) => say('bad-override', `no value is given for ${path}`),

  // Cost.
  takesHours: (events: number, reason = 'the time around every fault is simulated in full') =>
    say(
      'too-costly',
      `this takes hours: about ${events.toExponential(1).replace('e+', 'e')} events, because ${reason}`,
      {
        expected: 'a shorter duration, or fewer runs',
      },
    ),
  longSamples: (reason: string, eventsPerDay: number) =>
    say(
      'too-costly',
      `a sequential run may simulate its first days or weeks in full, at about ${eventsPerDay.toExponential(1).replace('e+', 'e')} events a day, because ${reason}`,
      { expected: 'a shorter ttl, or a fixed number of servers' },
    ),
  noFastForward: (obstacle: string) =>
    say('questionable', `this scenario cannot be fast-forwarded, because ${obstacle}`, {
      expected: 'fastForward: auto',
    }),
  tooCostly: (estimate: string) =>
    say('too-costly', `this would take ${estimate}`, { expected: 'smaller sizes, or --force to run it anyway' }),
  absurdRate: (name: string, rate: number) =>
    say(
      'too-costly',
      `${name} peaks at ${count(rate)} arrivals a second, and one such second takes minutes to simulate`,
      {
        expected: 'a lower rate with fewer machines, or --force to run it anyway',
      },
    ),
  tooManyControls: (most: number) =>
    say('too-large', `a lab can have at most ${most} controls`, { expected: 'fewer controls, or several labs' }),
  tooManyCombinations: () =>
    say('too-costly', 'there are too many nodes for so many services, operations, faults and clients'),
} as const;

/** Services of kind `external` in scenario files. */

import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { SECOND } from '../../core/time.ts';
import { warnIfOutside } from '../../scenario/compile/run-period.ts';
import type { DraftOf, ServiceContext } from '../../scenario/compile/service-context.ts';
import { listOf } from '../../scenario/decode/collections.ts';
import { quantity, share } from '../../scenario/decode/quantity.ts';
import { randomDuration } from '../../scenario/decode/random-quantity.ts';
import { type KeyValues, longRecord, record, required, withDefault } from '../../scenario/decode/record.ts';
import { choice } from '../../scenario/decode/scalars.ts';
import { asCondition, knownAs, titled } from '../../scenario/decode/setting.ts';
import { type Decoded, located, printWith, reportWrongType, type Shape } from '../../scenario/decode/shape.ts';
import { type IncidentReading, incidentTableShape } from '../../scenario/files/incidents/incident-table.ts';
import { serviceKindField } from '../../scenario/format/service-fields.ts';
import { breakerField, compileLimits, limitFields } from '../../scenario/format/service-limits.ts';
import { quote, say } from '../../scenario/problems/phrases.ts';
import type { ServiceFormat } from '../../scenario/service-format.ts';
import { entryOf, type MapNode } from '../../scenario/yaml/tree.ts';
import type { ExternalSpec } from './external.ts';
import { externalKind } from './kind.ts';
import { recordedOutages } from './recorded-outages.ts';

const outage = record('an outage such as {at: 1h, for: 10min}', {
  at: required(located(quantity('duration')), 'when it begins, counted from the end of the warm-up'),
  for: required(quantity('duration', { above: 0 }), 'how long the outage lasts'),
});

const outageList = listOf('a list of outages such as {at: 1h, for: 10min}', outage);
const table = located(incidentTableShape);

const listOrTable: Shape<Decoded<typeof outageList> | Decoded<typeof table>> = {
  what: `${outageList.what}, or ${table.what}`,
  schema: (definitions) => ({ anyOf: [outageList.schema(definitions), table.schema(definitions)] }),
  print: (value) => printWith(Array.isArray(value) ? outageList : table, value),
  decode(node, reporter) {
    if (node.type === 'scalar') return reportWrongType(node, listOrTable.what, reporter);
    // One outage without its brackets is reported as a missing list.
    return (node.type === 'map' && entryOf(node, 'at') === undefined ? table : outageList).decode(node, reporter);
  },
};

const externalShape = () =>
  longRecord('external', 'an external service such as {kind: external, availability: 99.9%, latency: 80ms}', {
    kind: serviceKindField('external', 'a dependency outside the system. It has no nodes, so faults do not affect it'),
    availability: knownAs(
      'uptime sla slo successRate reliability mtbf',
      withDefault(
        asCondition(located(share)),
        { text: '100%', source: 'no random outages' },
        'the share of the time in which it is up; the rest is outages at random times',
      ),
    ),
    meanOutage: knownAs(
      'mttr outageDuration downtime',
      withDefault(
        asCondition(quantity('duration', { min: SECOND })),
        { text: '30min', source: 'an assumption; take it from the status history of the provider' },
        'the mean length of a random outage',
      ),
    ),
    outages: withDefault(
      asCondition(listOrTable),
      { text: '[]', source: 'none' },
      'outages at fixed times, in addition to the random ones: a list, or a table of incidents that `fivenines load` can read',
    ),
    duringOutage: withDefault(
      asCondition(
        titled(
          'kind of outage',
          choice('behaviour during an outage', ['error', 'timeout'], {
            error: 'fail 500 503',
            timeout: 'hang blackhole',
          }),
        ),
      ),
      { text: 'error', source: 'as with HTTP 503' },
      'what happens to requests during an outage. error: they get an error reply. timeout: they get no reply, so callers wait until their own timeout',
    ),
    errors: knownAs(
      'errorRate failureRate failures errorRatio',
      withDefault(
        asCondition(titled('error rate', share)),
        { text: '0%', source: 'none' },
        'the share of the attempts that fail while it is up, independently of each other; retries help against these',
      ),
    ),
    latency: knownAs(
      'serviceTime responseTime requestTime processingTime waitTime delay duration time p50 p99 median',
      withDefault(
        asCondition(randomDuration),
        { text: '50ms', source: 'an assumption for an HTTPS API on the same continent' },
        'the time from a request to its reply, including the network',
      ),
    ),
    ...limitFields,
    ...breakerField,
  });

type ExternalDraft = Decoded<ReturnType<typeof externalShape>>;

function compileOutages(
  { draft: { outages }, node }: DraftOf<ExternalDraft>,
  context: ServiceContext,
): Partial<ExternalSpec> {
  const { runPeriod, reporter } = context;
  if (!('node' in outages)) {
    for (const { at } of outages) warnIfOutside(at.value, at.node, runPeriod, reporter);
    return { outages: outages.map(({ at, for: length }) => ({ at: at.value, length })) };
  }
  const table = outages.value as IncidentReading;
  for (const { key } of table.use === 'fit' && node.type === 'map' ? node.entries : []) {
    if (key.text !== 'availability' && key.text !== 'meanOutage') continue;
    const help = { expected: `either ${key.text} or use: fit` };
    reporter.report(key, say('conflict', `${key.text} is also fitted from ${quote(table.file)}`, help));
  }
  return { table, ...recordedOutages(table, outages.node as MapNode, context) };
}

/** A table is printed as its file, so that the printed scenario follows changes of the file and can vary its keys. */
function writtenOutages({ outages, table }: ExternalSpec): KeyValues {
  if (table === undefined) return { outages: outages.map(({ at, length }) => ({ at, for: length })) };
  return { outages: table, ...(table.use === 'fit' && { availability: undefined, meanOutage: undefined }) };
}

function compileExternal(service: DraftOf<ExternalDraft>, context: ServiceContext): ExternalSpec {
  const { name, draft } = service;
  const { reporter } = context;
  const { kind, availability, meanOutage, duringOutage, errors, latency } = draft;
  if (availability.value > 0 && availability.value < 0.1) {
    const help = { expected: 'the share of the time in which it is up, such as 99.9%' };
    reporter.warn(availability.node, say('questionable', `${name} is down nearly all the time`, help));
  }
  return {
    ...compileLimits(draft, draft.circuitBreaker),
    kind,
    name,
    availability: availability.value,
    meanOutage,
    outages: [],
    duringOutage,
    errors,
    latency,
    ...compileOutages(service, context),
  };
}

export const externalFormat: ServiceFormat<ExternalSpec, ExternalDraft> = {
  kind: externalKind,
  knownAs: { external: 'third-party dependency saas vendor external-name remote mock stub' },
  placeholder: '<external>',
  distinctiveKeys: ['availability', 'meanOutage'],
  shape: externalShape,
  nodeCount: () => 0,
  compile: compileExternal,
  faultRefusal: (service) =>
    say('conflict', `${service} is external and has no nodes for a fault to affect`, {
      expected: `outages: [{at: 1h, for: 10min}] or availability: 99.9% in services.${service}`,
    }),
  failsAtRandom: ({ availability }) => availability > 0 && availability < 1,
  responseTime: ({ latency }) => createDistribution(latency).mean,
  written: writtenOutages,
  cost: () => ({ eventsPerRequest: 1 }),
};

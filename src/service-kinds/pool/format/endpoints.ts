/** The key `endpoints` of a pool: shape, compile step and printer. */

import { optionalPart } from '../../../scenario/decode/alternatives.ts';
import { mapOrNames } from '../../../scenario/decode/collections.ts';
import { quantity } from '../../../scenario/decode/quantity.ts';
import { randomDuration } from '../../../scenario/decode/random-quantity.ts';
import { optional, printRecord, Resolved, record } from '../../../scenario/decode/record.ts';
import { asCondition, knownAs, titled } from '../../../scenario/decode/setting.ts';
import { type Decoded, refine } from '../../../scenario/decode/shape.ts';
import { type CallDraft, callsField } from '../../../scenario/format/call-shape.ts';
import { completeShares } from '../../../scenario/format/shares.ts';
import type { ServiceKinds } from '../../../scenario/print/print-call-policy.ts';
import { printCalls } from '../../../scenario/print/print-calls.ts';
import { byName, type Mapping, unlessSame } from '../../../scenario/print/yaml-layout.ts';
import type { PoolSpec } from '../pool.ts';

const endpoint = record('an endpoint such as {share: 10%, serviceTime: 20ms, calls: [{target: db}]}', {
  share: knownAs(
    'weight',
    optional(
      quantity('share', { min: 0, max: 1 }),
      'the share of the requests that go to this endpoint if the caller names none (default: the entries without a share divide what the others leave, in equal parts)',
    ),
  ),
  serviceTime: knownAs(
    'latency',
    optional(asCondition(randomDuration), 'the CPU time of a request to this endpoint (default: that of the pool)'),
  ),
  waitTime: optional(
    asCondition(randomDuration),
    'the time after its CPU time for which a request still occupies a concurrency slot, but no core (default: that of the pool)',
  ),
  errors: knownAs(
    'errorRate failureRate',
    optionalPart(
      asCondition(titled('error rate', quantity('share', { min: 0, max: 1 }))),
      'the probability that a request gets an error reply after it has been processed; each retry draws again (default: none)',
    ),
  ),
  calls: callsField,
});

export const endpointsShape = refine(
  mapOrNames('endpoints by name, such as {browse: {share: 90%}, checkout: {calls: [{target: db}]}}', endpoint),
  (named, node, reporter) => {
    if (named.length === 0) return undefined;
    const shares = completeShares(
      named.map(({ value }) => value?.share),
      'the shares of the endpoints',
      node,
      reporter,
    );
    return named.map(({ name, value }, index) => ({ ...value, name, share: shares[index] }));
  },
);

type EndpointDrafts = Decoded<typeof endpointsShape> | undefined;

/** A request makes them after the calls of the pool. */
export const callsOfEndpoints = (endpoints: EndpointDrafts = []): CallDraft[] =>
  endpoints.flatMap(({ name, calls = [] }) =>
    calls.map((call) => ({ ...call, value: { ...call.value, onEndpoint: name } })),
  );

export const compileEndpoints = (
  endpoints: EndpointDrafts,
  standard: PoolSpec['serviceTime'],
): Pick<PoolSpec, 'endpoints'> =>
  endpoints === undefined
    ? {}
    : {
        endpoints: endpoints.map(({ name, share, serviceTime = standard, waitTime, errors }) => ({
          name,
          share,
          serviceTime,
          ...(waitTime && { waitTime }),
          ...(errors ? { errors } : {}),
        })),
      };

export const printEndpoints = (pool: PoolSpec, kinds: ServiceKinds): Mapping | undefined =>
  pool.endpoints &&
  byName(pool.endpoints, ({ name, serviceTime, ...keys }) =>
    printRecord(endpoint, {
      ...keys,
      serviceTime: unlessSame(serviceTime, pool.serviceTime),
      calls: new Resolved(printCalls(pool.calls, kinds, name)),
    }),
  );

/** `objective`: the share of the requests that must be answered, and how fast. Shape, compile step and printer. */

import { nearestName } from '../../core/nearest-name.ts';
import { formatDuration } from '../../core/units/format-quantity.ts';
import type { ObjectiveSpec } from '../../engine/measure/objective/objective.ts';
import { type ClientSpec, endpointsOfClient } from '../../engine/workload/client.ts';
import { either, optionalPart } from '../decode/alternatives.ts';
import { quantity } from '../decode/quantity.ts';
import { optional, record, required } from '../decode/record.ts';
import { references } from '../decode/scalars.ts';
import { knownAs, withDeclaration } from '../decode/setting.ts';
import { type Decoded, expectScalar, type Located, type Shape } from '../decode/shape.ts';
import { messages as commonMessages } from '../messages.ts';
import { printQuantity } from '../print/print-quantity.ts';
import { printText } from '../print/print-text.ts';
import { mapping, same, type Written } from '../print/yaml-layout.ts';
import { oneOf, quote, say } from '../problems/phrases.ts';
import type { Reporter } from '../problems/reporter.ts';
import { spanWithin } from '../yaml/tree.ts';

const messages = {
  noBudget: () =>
    say('out-of-range', 'an objective of 100 % has no error budget', { expected: 'less, such as 99.999%' }),
  noClients: () =>
    say('missing-key', 'an objective is about requests, and no client makes any', { expected: 'at least one client' }),
  uncalledEndpoint: (name: string, called: readonly string[]) =>
    say(
      'unknown-reference',
      `no client of the objective calls an endpoint ${quote(name)}`,
      called.length === 0
        ? { expected: `a client of a pool with endpoints, or a probe with endpoint: ${name}` }
        : oneOf(called, nearestName(name, called)),
    ),
  beyondTimeout: (client: string, timeout: string) =>
    say('questionable', `${client} gives up after ${timeout}, so none of its answers can exceed the latency limit`),
};

const share = quantity('share', { above: 0, max: 1 });
const limit = quantity('duration', { above: 0 });

const long = record('a mapping such as {share: 99.9%, within: 300ms}', {
  share: knownAs(
    'target availability',
    required(share, 'the share of the requests that must succeed; if `within` is set, they must also be that fast'),
  ),
  within: knownAs(
    'latency threshold',
    optionalPart(limit, 'the latency limit, over all attempts of a request (default: none)'),
  ),
  clients: optional(
    references('a client or a list of clients'),
    'the clients whose requests count (default: all but the probes, or the probes if there are no others)',
  ),
  endpoints: optional(
    references('an endpoint or a list of endpoints'),
    'the endpoints (named kinds of request of a service) whose requests count (default: all)',
  ),
});

type ObjectiveDraft = Decoded<typeof long>;

export const shortObjective: Shape<ObjectiveDraft> = {
  what: 'an objective such as 99.9% or 99.9% within 300ms',
  schema: () => withDeclaration({ type: ['string', 'number'] }, { holds: 'comparison' }),
  decode(node, reporter) {
    const scalar = expectScalar(node, shortObjective.what, reporter);
    if (scalar === undefined) return undefined;
    const part = (from: number, to: number) => ({
      ...scalar,
      ...spanWithin(scalar, from, to - from),
      text: scalar.text.slice(from, to),
    });
    const word = /\s+within\s+/.exec(scalar.text);
    const wanted = share.decode(part(0, word?.index ?? scalar.text.length), reporter);
    const within =
      word === null ? undefined : limit.decode(part(word.index + word[0].length, scalar.text.length), reporter);
    return wanted === undefined ? undefined : { share: wanted, within, clients: undefined, endpoints: undefined };
  },
};

export const objectiveShape = either(shortObjective, long);

export const countedByDefault = (clients: readonly ClientSpec[]): string[] => {
  const users = clients.filter(({ kind }) => kind !== 'probe');
  return (users.length > 0 ? users : clients).map(({ name }) => name);
};

/** `names`: of all clients in the file, including those that did not compile. */
export function compileObjective(
  { value: draft, node }: Located<ObjectiveDraft>,
  clients: readonly ClientSpec[],
  names: readonly string[],
  reporter: Reporter,
): ObjectiveSpec {
  const { within } = draft;
  if (draft.share === 1) reporter.report(node, messages.noBudget());
  if (names.length === 0 || draft.clients?.length === 0) reporter.report(node.key ?? node, messages.noClients());
  for (const written of draft.clients ?? []) {
    if (names.includes(written.text)) continue;
    reporter.report(
      written,
      commonMessages.unknownReference('client', written.text, nearestName(written.text, names), names),
    );
  }
  const counted =
    draft.clients === undefined ? countedByDefault(clients) : [...new Set(draft.clients.map(({ text }) => text))];
  const called = [
    ...new Set(clients.flatMap((client) => (counted.includes(client.name) && endpointsOfClient(client)) || [])),
  ];
  for (const written of clients.length === names.length ? (draft.endpoints ?? []) : []) {
    if (!called.includes(written.text)) reporter.report(written, messages.uncalledEndpoint(written.text, called));
  }
  const endpoints = draft.endpoints?.length ? { endpoints: draft.endpoints.map(({ text }) => text) } : {};
  const impatient = clients.find(({ name, timeout }) => counted.includes(name) && timeout < (within ?? 0));
  if (impatient !== undefined)
    reporter.warn(node, messages.beyondTimeout(impatient.name, formatDuration(impatient.timeout)));
  return { share: draft.share, ...(within === undefined ? {} : { within }), clients: counted, ...endpoints };
}

export function printObjective(objective: ObjectiveSpec, clients: readonly ClientSpec[]): Written {
  const wanted = printQuantity('share', objective.share);
  const within = objective.within === undefined ? undefined : printQuantity('duration', objective.within);
  if (objective.endpoints === undefined && same(objective.clients, countedByDefault(clients)))
    return within === undefined ? wanted : `${wanted} within ${within}`;
  return mapping(
    ['share', wanted],
    ['within', within],
    ['clients', objective.clients.map(printText)],
    ['endpoints', objective.endpoints?.map(printText)],
  );
}

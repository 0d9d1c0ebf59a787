/** What traces show of a service, as lines of a draft. */
import { MILLISECOND, type Micros, SECOND } from '../../core/time.ts';
import { isName } from '../../scenario/decode/scalars.ts';
import { assumed, from, inBraces, indent, section } from '../draft/lines.ts';
import { printable } from '../import-error.ts';
import type { Keys } from '../system.ts';
import { type Callee, type CallSlot, type CallStep, type EndpointProfile, isOptional } from './profile-endpoint.ts';
import type { TracedEndpoint, TracedService } from './survey.ts';

export interface LinesContext {
  profileOf(endpoint: TracedEndpoint): EndpointProfile;
  /** The name in the draft of the service or queue that is called. */
  targetName(callee: Callee): string;
  /** The keys that a service mesh gives each call to it. */
  policyOf(callee: Callee): Keys | undefined;
}

const PERCENTILES = [0, 10, 30, 50, 70, 80, 90, 95, 99, 100];
/** The default timeout of a call. */
const CALL_TIMEOUT = 5 * SECOND;
/** The share of a request's own time that is taken to be CPU time, and the share of one core that this may keep busy. */
const CPU_SHARE = 0.1;
const UTILISATION_MAX = 0.1;

export const rounded = (value: number): number => Number(value.toPrecision(3));
const time = (micros: Micros): string =>
  micros < MILLISECOND ? `${Math.round(micros)}us` : `${rounded(micros / MILLISECOND)}ms`;
const percent = (share: number): string => `${Math.max(0.0001, rounded(100 * share))}%`;
const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function quantile(ascending: readonly Micros[], percentile: number): Micros {
  const at = ((ascending.length - 1) * percentile) / 100;
  return ascending[Math.floor(at)] + (at % 1) * (ascending[Math.ceil(at)] - ascending[Math.floor(at)]);
}

function distribution(ascending: readonly Micros[], less = 0): string {
  const times = PERCENTILES.map((percentile) => time(Math.max(0, quantile(ascending, percentile) - less)));
  return times[0] === times.at(-1)
    ? times[0]
    : `{empirical: ${inBraces(Object.fromEntries(PERCENTILES.map((each, at) => [`p${each}`, times[at]])))}}`;
}

/** Percentages that add up to 100 exactly. */
export function shares(weights: readonly number[]): string[] {
  const parts = weights.map((weight) => Math.round((1e6 * weight) / sum(weights)));
  parts[parts.indexOf(Math.max(...parts))] += 1e6 - sum(parts);
  return parts.map((part) => `${part / 1e4}%`);
}

/** No request that was recorded would run into it. */
export const timeoutFor = ({ durations }: EndpointProfile): Micros =>
  Math.ceil((2 * durations[durations.length - 1]) / SECOND) * SECOND;

const knownNames = new WeakMap<TracedService, Map<TracedEndpoint, string>>();

/** `GET /orders/{id}` is `GET_orders_id`. The commonest endpoint comes first. */
export function endpointNames(service: TracedService): Map<TracedEndpoint, string> {
  const names = knownNames.get(service) ?? new Map<TracedEndpoint, string>();
  const endpoints = names.size > 0 ? [] : [...service.endpoints.values()];
  for (const endpoint of endpoints.sort(
    (a, b) => b.requests.length - a.requests.length || (a.operation < b.operation ? -1 : 1),
  )) {
    const words = (endpoint.operation.match(/[A-Za-z\d]+/g) ?? ['root']).join('_').slice(0, 50);
    const base =
      isName(words) && !/^(?:\d|(?:true|false|null|none|all|call|read|write)$)/i.test(words) ? words : `op_${words}`;
    let name = base;
    for (let number = 2; [...names.values()].includes(name); number++) name = `${base}_${number}`;
    names.set(endpoint, name);
  }
  knownNames.set(service, names);
  return names;
}

function targetKeys(slot: CallSlot, context: LinesContext): Record<string, string | undefined> {
  const { endpoint, form, attempts } = slot;
  const timeout = form === 'timed' ? attempts * timeoutFor(context.profileOf(endpoint)) : 0;
  return {
    target: context.targetName(slot),
    endpoint: form === 'timed' && !endpoint.service.peer ? endpointNames(endpoint.service).get(endpoint) : undefined,
    write: form === 'write' ? 'true' : undefined,
    timeout: timeout > CALL_TIMEOUT ? `${timeout / SECOND}s` : undefined,
    retry: attempts > 1 ? `{attempts: ${Math.min(10, attempts)}, backoff: 1ms..1ms, budget: unlimited}` : undefined,
    ...Object.fromEntries(Object.entries(context.policyOf(slot) ?? {}).filter(([, value]) => value !== undefined)),
  };
}

function callLines(steps: readonly CallStep[], requests: number, context: LinesContext): string[] {
  const calls = steps.map(({ slots, isParallel, isCorrelated }) => {
    const made = slots.map((slot) => slot.made);
    const parts = shares(made);
    const alternatives = slots.map((slot, at) => inBraces({ ...targetKeys(slot, context), share: parts[at] }));
    const keys = {
      ...(slots.length === 1 ? targetKeys(slots[0], context) : { oneOf: `[${alternatives.join(', ')}]` }),
      share: slots.length > 1 || made[0] >= requests ? undefined : percent(sum(made) / requests),
      required: isOptional(slots[0]) ? 'false' : undefined,
    };
    return { keys, text: inBraces(keys), isParallel, isCorrelated, count: 1 };
  });
  for (let at = calls.length - 1; at > 0; at--)
    if (calls[at].isParallel && calls[at].text === calls[at - 1].text)
      calls[at - 1].count += calls.splice(at, 1)[0].count;
  return calls.map(({ keys, isParallel, isCorrelated, count }) => {
    const line = `- ${inBraces({ ...keys, correlated: isCorrelated ? 'true' : undefined, count: count > 1 ? count : undefined, parallel: isParallel ? 'true' : undefined })}`;
    return keys.required === undefined ? line : from(line, 'most requests succeeded although it failed');
  });
}

const errorLines = ({ errors }: EndpointProfile): string[] => (errors === 0 ? [] : [`errors: ${percent(errors)}`]);

const recordedNote = ({ requests }: TracedEndpoint, { durations }: EndpointProfile): string =>
  `${requests.length} traced, median ${time(quantile(durations, 50))}, p90 ${time(quantile(durations, 90))}`;

export const externalLines = (endpoint: TracedEndpoint, profile: EndpointProfile): string[] => [
  from(`latency: ${distribution(profile.durations)}`, recordedNote(endpoint, profile)),
  ...errorLines(profile),
];

/** `perSecond`: the real requests that one traced request stands for. `speed`: that of a core. */
export function poolLines(service: TracedService, perSecond: number, speed: number, context: LinesContext): string[] {
  const named = [...endpointNames(service)].map(([endpoint, name]) => ({
    endpoint,
    name,
    profile: context.profileOf(endpoint),
  }));
  const rate = perSecond * sum(named.map(({ endpoint }) => endpoint.requests.length));
  const shortest = Math.min(...named.map(({ profile }) => quantile(profile.ownTimes, 10)));
  const cpu = Math.min(CPU_SHARE * shortest, (UTILISATION_MAX * SECOND) / rate);
  const inFlight = sum(
    named.map(
      ({ endpoint, profile }) => (perSecond * endpoint.requests.length * quantile(profile.durations, 99)) / SECOND,
    ),
  );
  // Every call names its endpoint, and a message cannot.
  const isConsumer = named.some(({ endpoint }) => endpoint.messages > 0);
  const mix = shares(named.map(({ endpoint }) => (isConsumer ? endpoint.messages : endpoint.requests.length)));
  const endpoints = named.flatMap(({ endpoint, name, profile }, at) => [
    from(`${name}:`, `${printable(endpoint.operation.replaceAll('{id}', '<id>'))}: ${recordedNote(endpoint, profile)}`),
    ...indent([
      ...(named.length > 1 ? [`share: ${mix[at]}`] : []),
      `waitTime: ${distribution(profile.ownTimes, cpu)}`,
      ...errorLines(profile),
      ...section('calls', callLines(profile.steps, endpoint.requests.length, context)),
    ]),
  ]);
  return [
    assumed(
      `serviceTime: ${time(Math.max(1, cpu * speed))}`,
      'the part of its own time that needs a core; the rest is waitTime',
    ),
    assumed(`concurrency: ${Math.max(100, rounded(Math.ceil(4 * inFlight)))}`),
    ...section('endpoints', endpoints),
  ];
}

/** Clients with their kind inferred, their zones resolved and every default filled in. */

import type { CallPolicy } from '../../algorithms/retry/call-policy.ts';
import { kindOf, nodesOf } from '../../engine/service-runtime/registry.ts';
import type { BaseSpec, ServiceSpec } from '../../engine/service-runtime/service.ts';
import { JOB_PARAMETERS } from '../../engine/workload/arrivals/recording-parameters.ts';
import type { ArrivalSpec, ClientSpec } from '../../engine/workload/client.ts';
import type { Named } from '../decode/collections.ts';
import { duration, quantity } from '../decode/quantity.ts';
import { decodeDefault } from '../decode/record.ts';
import { keysMeantIn } from '../decode/scope.ts';
import { DEFAULTS } from '../defaults.ts';
import { messages } from '../files/messages.ts';
import { type ArrivalsContext, readArrivals } from '../files/read-arrivals.ts';
import { type ClientDraft, mixShape } from '../format/client-shape.ts';
import { keysShape } from '../format/keys-shape.ts';
import type { RecordingDraft } from '../format/recording-shape.ts';
import { scheduleMessages } from '../format/schedule-shape.ts';
import { messages as commonMessages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import { refusalOf } from '../service-format.ts';
import { formatOf, serviceFormats } from '../service-formats.ts';
import type { Vocabulary } from '../vocabulary.ts';
import { entryOf, type TreeNode } from '../yaml/tree.ts';
import { checkPersistence } from './check-connections.ts';
import { compileCallPolicy } from './compile-call-policy.ts';
import { checkEndpoints, mixOf, standardMix } from './compile-endpoints.ts';
import { compileScript, mixOfScript } from './compile-script.ts';
import { compilePath } from './probe-path.ts';
import { findService } from './service-context.ts';
import { selectZones, type TopologyIndex } from './topology-index.ts';

type Kind = ClientSpec['kind'];

const standard = {
  every: decodeDefault(duration, DEFAULTS.probeEvery.text),
  think: decodeDefault(duration, DEFAULTS.think.text),
  probeMix: decodeDefault(mixShape, DEFAULTS.probeMix.text),
  mix: decodeDefault(mixShape, DEFAULTS.mix.text),
  keys: decodeDefault(keysShape, DEFAULTS.keys.text),
  valueSize: decodeDefault(quantity('size'), DEFAULTS.valueSize.text),
  users: decodeDefault(quantity('integer'), DEFAULTS.users.text),
} as const;

export const standardValueBytes = (): number => standard.valueSize().value;

/** The kind of client that each of these keys implies. */
const KIND_KEYS: Readonly<Record<string, Kind>> = {
  every: 'probe',
  path: 'probe',
  arrivals: 'open',
  concurrency: 'closed',
  think: 'closed',
  operations: 'scripted',
};
/** Keys that do not apply to a probe, which writes its own key per zone, or to a script, which specifies each call. */
const DRAWN_KEYS = ['mix', 'keys', 'users'];
const ONE_KEY = { kind: 'uniform', count: 1 } as const;

const has = (node: TreeNode, key: string): boolean => node.type === 'map' && entryOf(node, key) !== undefined;

const inferKind = (draft: ClientDraft, node: TreeNode, reporter: Reporter): Kind | undefined => {
  if (draft.kind !== undefined) return draft.kind;
  if (has(node, 'kind')) return undefined;
  if (has(node, 'arrivals')) return 'open';
  if (has(node, 'concurrency')) return 'closed';
  if (has(node, 'operations')) return 'scripted';
  if (has(node, 'every')) return 'probe';
  if (keysMeantIn(node).some((key) => ['kind', 'arrivals', 'concurrency', 'operations', 'every'].includes(key)))
    return undefined;
  return reporter.report(node.key ?? node, commonMessages.clientKindUnclear());
};

const checkKeys = (kind: Kind, node: TreeNode, reporter: Reporter) => {
  if (node.type !== 'map') return;
  for (const { key } of node.entries) {
    const belongs = KIND_KEYS[key.text];
    if (belongs !== undefined && belongs !== kind)
      reporter.report(key, commonMessages.notForKind(key.text, kind, belongs));
    if (!DRAWN_KEYS.includes(key.text)) continue;
    if (kind === 'probe') reporter.report(key, commonMessages.notForProbes(key.text));
    if (kind === 'scripted') reporter.report(key, commonMessages.notForScripts(key.text));
  }
};

const takesWritesAt = (service: ServiceSpec | null): boolean =>
  service !== null && kindOf(service).callable?.takesWrites?.(service) === true;

/** Checks that the target service supports the client's operations. */
const checkTarget = (
  kind: Kind,
  draft: ClientDraft,
  node: TreeNode,
  service: ServiceSpec | null,
  reporter: Reporter,
) => {
  const [written] = draft.target;
  if (service === null || written === undefined || node.type !== 'map') return;
  const refusal = refusalOf(formatOf(service), service.name, 'client');
  if (refusal !== undefined) {
    reporter.report(written, refusal);
    return;
  }
  const keyOf = (key: string): TreeNode => entryOf(node, key)?.key ?? written;
  if (kindOf(service).callable?.makesPlainCalls) return;
  if (kindOf(service).callable?.keyed) {
    if (draft.priorities !== undefined) reporter.report(keyOf('priorities'), commonMessages.forPoolsOnly('priorities'));
    // A probe of the store is like an operator's reserved connection.
    const isLimited = kind !== 'probe' && (service as BaseSpec).limits !== undefined;
    const limit = (draft.circuitBreaker ?? draft.maxConnections)?.node.key ?? (isLimited ? written : undefined);
    if (limit !== undefined)
      reporter.report(limit, commonMessages.limitsOnStoreClient(node.key?.text ?? 'the client', service.name));
    return;
  }
  const takesWrites = takesWritesAt(service);
  if (kind === 'scripted' && !takesWrites)
    reporter.report(keyOf('operations'), commonMessages.nothingToScript(service.name, service.kind));
  for (const key of takesWrites ? ['valueSize'] : ['mix', 'valueSize']) {
    if (has(node, key)) reporter.warn(keyOf(key), commonMessages.ignoredByTarget(key, service.name));
  }
};

const arrivalsOf = (
  draft: NonNullable<ClientDraft['arrivals']>['value'],
  context: ArrivalsContext,
): ArrivalSpec | undefined => {
  if (!('file' in draft)) return draft;
  for (const key of Object.keys(JOB_PARAMETERS)) {
    const written = draft.node.type === 'map' ? entryOf(draft.node, key) : undefined;
    if (written !== undefined) context.reporter.report(written.key, commonMessages.forJobsOnly(key));
  }
  return readArrivals(draft, context);
};

const checkRecording = (draft: RecordingDraft, target: ServiceSpec, client: TreeNode, context: ClientContext): void => {
  for (const format of serviceFormats().values()) format.checkRecording?.(draft, target, client, context);
};

export interface ClientContext extends ArrivalsContext {
  readonly places: TopologyIndex;
  /** By name; null for one that did not decode. */
  readonly services: ReadonlyMap<string, ServiceSpec | null>;
  readonly vocabulary: Pick<Vocabulary, 'replication'>;
}

type Base = Pick<ClientSpec, 'name' | 'target' | 'zones' | 'valueBytes' | keyof CallPolicy>;

const compileScripted = (
  { key, node, value: draft }: Named<ClientDraft>,
  base: Base,
  { places, services, runPeriod, reporter }: ClientContext,
): ClientSpec | undefined => {
  const { from, operations: script } = draft ?? {};
  if (from !== undefined && base.zones.length > 1) reporter.report(from[0], commonMessages.oneZoneOnly());
  if (!has(node, 'operations'))
    reporter.report(key, commonMessages.neededByKind('operations', 'scripted', '[{at: 1.2s, write: k1}]'));
  if (script === undefined) return undefined;
  const service = services.get(base.target);
  const target =
    service && kindOf(service).callable?.keyed ? { name: base.target, replicas: new Set(nodesOf(service)) } : undefined;
  const operations = compileScript(script.value, { places, runPeriod, reporter, target });
  return {
    ...base,
    kind: 'scripted',
    zones: base.zones.slice(0, 1),
    keys: ONE_KEY,
    mix: mixOfScript(operations),
    users: Math.max(1, operations.length),
    operations,
  };
};

const compileClient = (client: Named<ClientDraft>, context: ClientContext): ClientSpec | undefined => {
  const { name, key, node, value: draft } = client;
  const { reporter, places, services } = context;
  if (draft === undefined) return undefined;
  const target = findService(draft.target, [...services.keys()], reporter);
  const service = services.get(target ?? '') ?? null;
  const zones = selectZones(draft.from, places, reporter);
  const kind = inferKind(draft, node, reporter);
  if (kind === undefined) return undefined;
  checkKeys(kind, node, reporter);
  checkTarget(kind, draft, node, service, reporter);
  if (service !== null) checkPersistence(draft, service, reporter);
  if (draft.endpoint) checkEndpoints(draft.endpoint, target ?? '', services, reporter);
  const endpoints = draft.endpoint ? mixOf(draft.endpoint) : standardMix(target ?? '', services);
  const base = {
    name,
    target: target ?? '',
    ...(endpoints && { endpoints }),
    zones,
    ...compileCallPolicy(draft, kind === 'probe' ? 'probe' : 'client', service?.kind ?? null, key, reporter),
    valueBytes: draft.valueSize ?? standardValueBytes(),
  };
  if (kind === 'probe') {
    if (draft.timeout === Infinity && node.type === 'map')
      reporter.report(entryOf(node, 'timeout')?.value ?? key, commonMessages.probeWithoutTimeout());
    const every = draft.every?.value ?? standard.every().value;
    const path = draft.path && compilePath(draft.path, base.target, services, reporter);
    const probe = {
      ...base,
      kind,
      keys: ONE_KEY,
      mix: standard.probeMix().value,
      users: Math.max(1, zones.length),
      every,
    };
    return path === undefined ? probe : { ...probe, path };
  }
  if (kind === 'scripted') return compileScripted(client, base, context);
  const { priorities } = draft;
  const drawn = {
    ...base,
    ...(priorities === undefined ? {} : { priorities: priorities.value }),
    keys: draft.keys ?? standard.keys().value,
    mix: draft.mix ?? standard.mix().value,
    ...(draft.mix !== undefined && takesWritesAt(service) && { writeShare: draft.mix.write ?? 0 }),
  };
  if (kind === 'open') {
    if (!has(node, 'arrivals')) reporter.report(key, commonMessages.neededByKind('arrivals', kind, '{poisson: 200/s}'));
    const arrivals = draft.arrivals && arrivalsOf(draft.arrivals.value, context);
    if (arrivals?.kind === 'rates' && arrivals.schedule?.some(({ at = 0 }) => at >= context.runPeriod.end))
      reporter.warn(draft.arrivals?.node ?? key, scheduleMessages.afterEnd());
    const recorded = arrivals?.kind === 'timestamps' ? arrivals.keys : undefined;
    if (recorded && service) checkRecording(draft.arrivals?.value as RecordingDraft, service, node, context);
    if (recorded && has(node, 'keys')) reporter.report(draft.arrivals?.node ?? key, messages.keysTwice());
    if (recorded && service && kindOf(service).callable?.keyed && !kindOf(service).callable?.makesPlainCalls)
      reporter.report(draft.arrivals?.node ?? key, messages.keysNotUsed(`a client of ${service.name}`));
    return (
      arrivals && {
        ...drawn,
        keys: recorded ?? drawn.keys,
        kind,
        users: draft.users ?? standard.users().value,
        arrivals,
      }
    );
  }
  if (!has(node, 'concurrency')) reporter.report(key, commonMessages.neededByKind('concurrency', kind, '16'));
  if (draft.concurrency === undefined) return undefined;
  const concurrency = draft.concurrency.value;
  const think = draft.think?.value ?? { kind: 'constant', value: standard.think().value };
  return { ...drawn, kind, users: draft.users ?? concurrency, concurrency, think };
};

/** Compiles the clients that decoded. Errors in the others have already been reported. */
export const compileClients = (drafts: readonly Named<ClientDraft>[], context: ClientContext): ClientSpec[] =>
  drafts.flatMap((draft) => {
    const client = compileClient(draft, context);
    if (client === undefined) return [];
    const service = context.services.get(client.target);
    if (service) formatOf(service).checkClient?.(service, client, draft.node, context);
    return client;
  });

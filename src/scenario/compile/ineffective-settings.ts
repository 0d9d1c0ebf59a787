/** Warns of settings that are valid but have no effect in their scenario. */

import type { CallPolicy } from '../../algorithms/retry/call-policy.ts';
import { entriesOf } from '../../engine/service-runtime/calls/call-entries.ts';
import { hasRoute } from '../../engine/service-runtime/calls/store-routes.ts';
import type { CallSpec, ReadinessCall } from '../../engine/service-runtime/egress.ts';
import { allCallsOf, isMovable, kindOf, nodesOf } from '../../engine/service-runtime/registry.ts';
import type { ServiceSpec } from '../../engine/service-runtime/service.ts';
import { messages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Scenario } from '../scenario.ts';
import { serviceFormats } from '../service-formats.ts';
import { entryOf, type TreeNode } from '../yaml/tree.ts';
import { checkAlertWindows } from './check-alert-windows.ts';
import { idleInChannels } from './compile-channels.ts';
import { idleBreakers } from './idle-breakers.ts';
import { idleHardware } from './idle-hardware.ts';
import { LINK_CLASSES, uncrossedLinks } from './idle-links.ts';
import { idleInAlerts, idleInConfigChanges, idleInMaintenance, idleRepairRules } from './idle-safeguards.ts';

/** Why a setting has no effect, and what would give it one. */
const REASONS = {
  streamsOnly: [
    'only datagrams are duplicated or reordered, and every service here uses streams',
    'transport: datagram at a service',
  ],
  noStreams: ['every service here uses datagrams, and none has callers', 'transport: stream at a service'],
  noRoundTrips: ['it applies to the times in round-trips, and there are none', 'round-trips: {eu: {us: 68ms}}'],
  nobodyWatched: ['it applies to pools and batch clusters, and there is none', 'a pool or a batch cluster'],
  oneAttempt: ['there is only one attempt', 'attempts: 2 or more'],
  byPolicy: ['`policy` replaces it', 'one of the two'],
  poolsOnly: ['only calls to a pool use it', 'a pool as the target'],
  storesOnly: [
    'only calls to a store, a queue or a file system use it',
    '`hedge`, for a second request beside a slow one',
  ],
  noSharing: [
    'calls to this target have no connections that it could change',
    'a store, a queue, or a pool with transport: stream as the target',
  ],
  tooLate: ['the attempt has timed out by then', 'a time below the timeout of an attempt'],
  oneServer: ['there is no other server for a second attempt', 'a pool with two nodes or more'],
} as const;

export interface Ineffective {
  /** Keys from the root of the file; a number counts the items of a list. */
  readonly path: readonly (string | number)[];
  /** Why the setting has no effect, and what would give it one. */
  readonly why: readonly [why: string, expected: string];
  /** What the warning calls the setting. Default: the last key of the path. */
  readonly name?: string;
  /** The setting has an effect, but less than its user will expect. */
  readonly isWeak?: boolean;
}

/** The settings that would have no effect in a scenario. Only those that the file contains get a warning. */
export type IneffectiveRule = (scenario: Scenario) => readonly Ineffective[];

const usesDatagrams = (service: ServiceSpec): boolean => 'transport' in service && service.transport === 'datagram';

/** Settings of links that the transports or the regions of the scenario do not use. */
const idleLinks = ({ topology, services, clients }: Scenario): Ineffective[] => {
  const links = (key: string) => ['topology', 'links', key] as const;
  const idle: Ineffective[] = [];
  if (!services.some(usesDatagrams)) {
    for (const link of [['topology', 'links'], ...LINK_CLASSES.map(links)]) {
      for (const key of ['duplicate', 'reorder']) idle.push({ path: [...link, key], why: REASONS.streamsOnly });
    }
  }
  if (clients.length === 0 && services.every(usesDatagrams))
    idle.push({ path: ['topology', 'streamTimeout'], why: REASONS.noStreams });
  if (Object.keys(topology.links.regionPairs).length === 0)
    idle.push({ path: links('round-trip-jitter'), why: REASONS.noRoundTrips });
  return idle;
};

const idleInServices: IneffectiveRule = (scenario) =>
  [...serviceFormats().values()].flatMap((format) => format.idleSettings?.(scenario) ?? []);

const idleInPolicy = (
  policy: CallPolicy & Pick<CallSpec, 'dns' | 'proxy'>,
  path: Ineffective['path'],
  target: ServiceSpec | undefined,
): Ineffective[] => {
  const { timeout, attemptTimeout, retry, hedge } = policy;
  const idle: Ineffective[] = [];
  if (retry.attempts === 1) {
    for (const key of ['backoff', 'budget', 'policy', 'within'])
      idle.push({ path: [...path, 'retry', key], why: REASONS.oneAttempt });
  } else if (retry.policy !== undefined) idle.push({ path: [...path, 'retry', 'budget'], why: REASONS.byPolicy });
  if (target !== undefined && kindOf(target).callable?.hasConnections !== true) {
    for (const keys of [['retry', 'server'], ['hedge', 'cancel'], ...(hasRoute(policy) ? [] : [['connectTimeout']])])
      idle.push({ path: [...path, ...keys], why: REASONS.poolsOnly });
  }
  if (target !== undefined && kindOf(target).callable?.viaLeader !== true)
    idle.push({ path: [...path, 'retry', 'lateAnswers'], why: REASONS.storesOnly });
  if (target !== undefined && kindOf(target).callable?.ignoresSharing?.(target))
    idle.push({ path: [...path, 'sharedConnection'], why: REASONS.noSharing });
  if (hedge === undefined) return idle;
  // The last attempt has all the time that is left.
  const longest = retry.attempts === 1 ? timeout : attemptTimeout;
  if (hedge.policy !== undefined)
    for (const key of ['after', 'budget']) idle.push({ path: [...path, 'hedge', key], why: REASONS.byPolicy });
  else if ('time' in hedge.after && hedge.after.time >= longest)
    idle.push({ path: [...path, 'hedge', 'after'], why: REASONS.tooLate });
  const callable = target && kindOf(target).callable;
  if (target !== undefined && callable !== undefined && !callable.viaLeader && nodesOf(target).length === 1)
    idle.push({ path: [...path, 'hedge'], why: REASONS.oneServer });
  return idle;
};

/** Where each call stands in the entry of its service. */
function placesOfCalls(service: ServiceSpec): Map<CallSpec, Ineffective['path']> {
  const places = new Map<CallSpec, Ineffective['path']>();
  const counts = new Map<string, number>();
  for (const entry of entriesOf(allCallsOf(service))) {
    const { onEndpoint, madeBy }: Partial<ReadinessCall> = entry[0].call;
    const owner = madeBy ? [madeBy] : onEndpoint === undefined ? [] : ['endpoints', onEndpoint];
    const index = counts.get(owner.join()) ?? 0;
    counts.set(owner.join(), index + 1);
    const ofEntry = [...owner, 'calls', index];
    for (const { call, fallback } of entry) {
      const place = call.choice === undefined ? ofEntry : [...ofEntry, 'oneOf', call.choice.position];
      places.set(call, place);
      if (fallback !== undefined) places.set(fallback.call, [...place, 'fallback']);
    }
  }
  return places;
}

/** Retry and hedging settings that have no effect, in clients and in the calls of a pool. */
const idleInCalls = ({ services, clients }: Scenario): readonly Ineffective[] => {
  const named = new Map(services.map((service) => [service.name, service]));
  return [
    ...clients.flatMap((client) => idleInPolicy(client, ['clients', client.name], named.get(client.target))),
    ...services.flatMap((service) =>
      [...placesOfCalls(service)].flatMap(([call, place]) =>
        idleInPolicy(call, ['services', service.name, ...place], named.get(call.target)),
      ),
    ),
  ];
};

const ignoredByTargets: IneffectiveRule = ({ services, clients }) =>
  clients.flatMap(({ name, target }) => {
    const service = services.find((each) => each.name === target);
    const ignored = Object.entries((service && kindOf(service).callable?.ignoredKeys) ?? {});
    return ignored.map(([key, why]): Ineffective => ({ path: ['clients', name, key], why: [why, `no ${key}`] }));
  });

/** A control plane with nothing to watch over. */
const idleControlPlane = ({ services, repair }: Scenario): readonly Ineffective[] =>
  repair !== undefined || services.some(isMovable) ? [] : [{ path: ['controlPlane'], why: REASONS.nobodyWatched }];

const RULES: readonly ((scenario: Scenario, tree: TreeNode) => readonly Ineffective[])[] = [
  idleControlPlane,
  idleRepairRules,
  uncrossedLinks,
  idleLinks,
  idleInServices,
  idleHardware,
  ignoredByTargets,
  idleInCalls,
  idleBreakers,
  idleInAlerts,
  idleInConfigChanges,
  idleInMaintenance,
  idleInChannels,
];

/** The value at a path; undefined if the file does not have it. */
const find = (tree: TreeNode, path: Ineffective['path']): TreeNode | undefined =>
  path.reduce<TreeNode | undefined>((node, step) => {
    if (typeof step === 'number') return node?.type === 'list' ? node.items[step] : undefined;
    return node?.type === 'map' ? entryOf(node, step)?.value : undefined;
  }, tree);

/**
 * Warns of settings that are valid but have no effect. Each rule gives the path of such a setting and the reason; this
 * function checks whether the file contains it. A value that is invalid on its own is an error during decoding instead.
 */
export const warnOfIneffectiveSettings = (scenario: Scenario, tree: TreeNode, reporter: Reporter) => {
  for (const { path, why, isWeak, name = String(path.at(-1)) } of RULES.flatMap((rule) => rule(scenario, tree))) {
    const node = find(tree, path);
    if (node !== undefined)
      reporter.warn(node.key ?? node, (isWeak ? messages.littleEffect : messages.noEffect)(name, why));
  }
  checkAlertWindows(scenario, tree, reporter);
};

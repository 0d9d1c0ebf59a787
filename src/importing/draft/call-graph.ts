/** The workloads as a graph without cycles: what they are called in the draft, and where users' requests enter. */
import { isName } from '../../scenario/decode/scalars.ts';
import { isFrontName, listed } from '../architecture/names.ts';
import { checkChoices, type ImportChoices } from '../choices.ts';
import type { Notes } from '../deployment.ts';
import { ImportError } from '../import-error.ts';
import { INGRESS_CONTROLLER } from '../known-images.ts';
import type { ImportedCall, ImportedSystem, Workload } from '../system.ts';

export interface DraftCall extends Omit<ImportedCall, 'target'> {
  readonly target: DraftService;
}

export interface DraftService {
  /** Valid in a scenario without quotes, and unique. */
  readonly name: string;
  readonly workload: Workload;
  /** Acyclic, also through `consumers`. */
  calls: DraftCall[];
  /** Its calls to unconfirmed hosts, which the draft has as comments. */
  suggestedCalls: DraftCall[];
  /** For a broker. */
  readonly consumers: DraftService[];
  coordinator?: DraftService;
}

export interface InferredCalls {
  /** Callers before the services that they call. */
  readonly services: readonly DraftService[];
  /** The targets of `suggestedCalls`. They are not among `services`. */
  readonly suggested: readonly DraftService[];
  /** At least one. */
  readonly entries: readonly DraftService[];
  /** By the index of a workload. */
  nameOf(workload: number): string;
}

/** Words that YAML or the scenario format would read as something else. */
const RESERVED = /^(\d.*|n\d+|null|true|false|none|all|rest|and|of|in|a|each|zone|rack|region|nodes?|control-plane)$/i;

const roleOf = ({ workload }: DraftService) => workload.software?.role;

export const isQueue = ({ consumers }: DraftService): boolean => consumers.length > 0;
/** A queue without consumers would only fill up, so such a broker is a store. */
export const isStore = (service: DraftService): boolean =>
  roleOf(service) === 'store' || (roleOf(service) === 'broker' && !isQueue(service));
export const isReplicated = (service: DraftService): boolean => isStore(service) || isQueue(service);
export const isExternal = (service: DraftService): boolean => roleOf(service) === 'external';
export const isPool = (service: DraftService): boolean => !isReplicated(service) && !isExternal(service);
export const isServer = (service: DraftService): boolean => isPool(service) && roleOf(service) !== 'cache';

/** The calls of a router of which each request makes one. Empty if there is no choice. */
export function alternativesOf({ workload, calls }: DraftService): DraftCall[] {
  const routed = workload.isRouter
    ? calls.filter(
        ({ target, optional, evidence }) =>
          (isServer(target) || (isExternal(target) && evidence === 'route')) && optional === undefined,
      )
    : [];
  return routed.length > 1 ? routed : [];
}

/** The share of a router's requests that a minor route gets. */
export const MINOR_SHARE = 0.01;

/** The alternatives that get `MINOR_SHARE`. The others split the rest evenly. */
export function minorAmong(alternatives: readonly DraftCall[]): DraftCall[] {
  const minor = alternatives.filter(({ isMinor }) => isMinor);
  return minor.length < alternatives.length && minor.length * MINOR_SHARE < 0.5 ? minor : [];
}

/** The nodes of `web` are called `web-1` and so on, so no service's name may end in a dash and a number. */
function serviceNames(workloads: readonly Workload[]): string[] {
  const taken = new Set<string>();
  return workloads.map(({ name, namespace }) => {
    const isAmbiguous = workloads.some((other) => other.name === name && other.namespace !== namespace);
    const words = (isAmbiguous ? `${namespace}-${name}` : name).slice(0, 40).match(/[A-Za-z0-9_]+/g) ?? ['unnamed'];
    const plain = words.join('-').replace(/-(\d+)$/, '_$1');
    const base = isName(plain) && !RESERVED.test(plain) ? plain : `service_${plain}`;
    let unique = base;
    for (let number = 2; taken.has(unique); number++) unique = `${base}_${number}`;
    taken.add(unique);
    return unique;
  });
}

const successorsOf = ({ calls, consumers, coordinator }: DraftService): DraftService[] => [
  ...calls.map(({ target }) => target),
  ...consumers,
  ...(coordinator === undefined ? [] : [coordinator]),
];

export function reachableFrom(roots: readonly DraftService[]): Set<DraftService> {
  const reached = new Set(roots);
  for (const service of reached) for (const next of successorsOf(service)) reached.add(next);
  return reached;
}

/** Removes the calls that close a cycle, searching from the services in their order. Returns callers first. */
function breakCycles(services: readonly DraftService[], dropped: string[]): DraftService[] {
  const done = new Set<DraftService>();
  const open = new Set<DraftService>();
  const visit = (service: DraftService): void => {
    if (done.has(service)) return;
    open.add(service);
    dropCalls(service, (target) => open.has(target), dropped);
    for (const next of successorsOf(service)) if (!open.has(next)) visit(next);
    open.delete(service);
    done.add(service);
  };
  for (const service of services) visit(service);
  return [...done].reverse();
}

/** The lines of a recorded workload have its calls, so dropping one here changes only the order of the services. */
function dropCalls(service: DraftService, closesCycle: (target: DraftService) => boolean, dropped: string[]): void {
  const closing = service.calls.filter(({ target }) => closesCycle(target));
  if (service.workload.recorded === undefined)
    dropped.push(...closing.map(({ target }) => `${service.name} to ${target.name}`));
  service.calls = service.calls.filter((call) => !closing.includes(call));
}

/** Users enter at every route and published proxy, unless a proxy of the draft forwards to it. */
function frontDoors(servers: readonly DraftService[]): DraftService[] {
  const proxies = servers.filter((each) => roleOf(each) === 'proxy' && each.workload.exposure === 'public');
  const callersOf = (service: DraftService) => servers.filter((each) => successorsOf(each).includes(service));
  // The port of a database's proxy is published for administrators.
  const isInner = (proxy: DraftService): boolean =>
    callersOf(proxy).length > 0 && proxy.calls.length > 0 && !proxy.calls.some(({ target }) => isServer(target));
  const isBehindProxy = (service: DraftService): boolean =>
    callersOf(service).some(
      (each) =>
        proxies.includes(each) &&
        (!service.workload.routed || each.workload.software?.name === INGRESS_CONTROLLER.name),
    );
  return servers.filter(
    (each) => (each.workload.routed || (proxies.includes(each) && !isInner(each))) && !isBehindProxy(each),
  );
}

function entriesOf(services: readonly DraftService[]): DraftService[] {
  const all = services.filter(isServer);
  const doors = frontDoors(all);
  const idle = all.filter(({ workload }) => workload.consumes === undefined);
  const foreground = idle.filter(({ workload }) => !workload.isBackground);
  const hasApplication = foreground.some((each) => roleOf(each) === undefined);
  const servers = hasApplication ? foreground.filter((each) => roleOf(each) !== 'tool') : foreground;
  if (doors.length === 0) return uncalledOf(servers.length > 0 ? servers : idle, services);
  // A server that calls a proxy for users is one more of its clients, unless it is a front end.
  const isClient = (each: DraftService): boolean =>
    successorsOf(each).some((next) => doors.includes(next) && roleOf(next) === 'proxy') && !isFrontName(each.name);
  const reached = reachableFrom(doors);
  const others = servers.filter((each) => each.workload.exposure === 'public' && !reached.has(each) && !isClient(each));
  return [...doors, ...uncalledOf(others, [])];
}

/** The most exposed servers that no other one of them calls. Queues and stores count only if there is nothing else. */
function uncalledOf(servers: readonly DraftService[], services: readonly DraftService[]): DraftService[] {
  const exposed = ['public', 'internal', 'none'].map((exposure) =>
    servers.filter(({ workload }) => workload.exposure === exposure),
  );
  const candidates = [...exposed, services.filter(isQueue)].find((some) => some.length > 0) ?? services;
  const behind = reachableFrom(candidates.flatMap(successorsOf));
  const uncalled = candidates.filter((each) => !behind.has(each));
  // Where nothing is published, the others are more likely to have callers that the input does not show.
  const fronts = uncalled.filter(({ workload }) => workload.exposure !== 'public' && isFrontName(workload.name));
  return fronts.length > 0 ? fronts : uncalled;
}

/** Mail and media do not pass through the other entries. */
const directServersOf = (services: readonly DraftService[]): DraftService[] =>
  services.filter(({ workload }) => workload.hasOwnProtocol && !workload.software && !workload.isBackground);

/** Published applications that call each other are peers, and the order of the input must not decide at which of them users enter. */
function withPeers(entries: readonly DraftService[], all: readonly DraftService[]): DraftService[] {
  const isPublished = ({ name, workload }: DraftService): boolean =>
    workload.exposure === 'public' &&
    !(workload.software || workload.isRouter || workload.isBackground || isFrontName(name));
  const names = (caller: DraftService, callee: DraftService): boolean =>
    caller.workload.calls.some(({ target, evidence }) => all[target] === callee && evidence === 'host');
  const peers = entries
    .filter(isPublished)
    .flatMap((entry) =>
      entry.calls.map(({ target }) => target).filter((peer) => isPublished(peer) && names(peer, entry)),
    );
  return [...new Set([...entries, ...peers])];
}

/** Throws an ImportError if the choices do not fit the system. */
export function buildCallGraph(system: ImportedSystem, choices: ImportChoices, { gaps }: Notes): InferredCalls {
  const { workloads, recorded, omitted = [] } = system;
  const names = serviceNames(workloads);
  const all = workloads.map(
    (workload, i): DraftService => ({ name: names[i], workload, calls: [], suggestedCalls: [], consumers: [] }),
  );
  const namesOf = ({ name, workload }: DraftService): string[] => [name, workload.name, ...workload.aliases];
  checkChoices(choices, [...all.flatMap(namesOf), ...omitted]);
  const named = (wanted: readonly string[] = []): DraftService[] =>
    all.filter((each) => namesOf(each).some((name) => wanted.includes(name) && !omitted.includes(name)));
  const chosen = named(choices.entry);
  const removed = named(choices.drop);
  if (recorded !== undefined && chosen.length + removed.length > 0)
    throw new ImportError(
      'traces show the entries and the calls, so --entry and --drop cannot change them: use override and remove in your own file',
    );
  const confirmed = named(choices.keep);
  const unconfirmed = all.filter(
    (each) => each.workload.software?.isUnconfirmed && !each.workload.recorded && !confirmed.includes(each),
  );
  const kept = all.filter((each) => !removed.includes(each) && !unconfirmed.includes(each));
  const consumer = kept.find(({ workload }) => removed.includes(all[workload.consumes?.target ?? -1]));
  if (consumer !== undefined) throw new ImportError(`--drop removes the broker of ${consumer.name}: drop that too`);
  if (kept.length === 0) throw new ImportError('--drop leaves no service');
  if (removed.length > 0) gaps.push(`these services are dropped by --drop: ${listed(removed.map(({ name }) => name))}`);
  for (const service of kept) {
    const { calls, coordinator } = service.workload;
    const resolved = calls.map((call) => ({ ...call, target: all[call.target] }));
    service.calls = resolved.filter(({ target }) => kept.includes(target));
    // Traces show all calls of a service.
    const suggested = service.workload.recorded === undefined ? resolved : [];
    service.suggestedCalls = suggested.filter(
      ({ target }) => unconfirmed.includes(target) && !removed.includes(target),
    );
    service.coordinator = kept.find((each) => each === all[coordinator ?? -1]);
  }
  const outerFirst = ({ workload: { exposure, isRouter, name } }: DraftService): number =>
    (exposure === 'public' ? 0 : 3) + (isRouter ? 0 : isFrontName(name) ? 1 : 2);
  const ordered = [...chosen, ...kept.toSorted((a, b) => outerFirst(a) - outerFirst(b))];
  const dropped: string[] = [];
  breakCycles(ordered, dropped);
  for (const service of kept) {
    const broker = all[service.workload.consumes?.target ?? -1];
    if (broker === undefined) continue;
    // Otherwise each message would cause another.
    dropCalls(service, (target) => reachableFrom([target]).has(broker), dropped);
    broker.consumers.push(service);
  }
  const services = breakCycles(ordered, dropped);
  if (dropped.length > 0) gaps.push(`these calls would close a cycle, and are left out: ${listed(dropped)}`);
  const entries =
    recorded?.entries.map((i) => all[i]) ??
    (chosen.length > 0 ? chosen : withPeers([...entriesOf(kept), ...directServersOf(kept)], all));
  const unfed = recorded === undefined && chosen.length === 0 ? entries.filter(isQueue) : [];
  if (unfed.length > 0)
    gaps.push(
      `no service of the input publishes to ${listed(unfed.map(({ name }) => name))}, so clients stand for the producers, and a failed consumer causes them no downtime`,
    );
  const suggested = [...new Set(services.flatMap(({ suggestedCalls }) => suggestedCalls.map(({ target }) => target)))];
  return { services, suggested, entries, nameOf: (i) => names[i] };
}

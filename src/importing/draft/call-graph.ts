/** The workloads as a graph without cycles: what they are called in the draft, and where users' requests enter. */
import { isName } from '../../scenario/decode/scalars.ts';
import { isFrontName, listed } from '../architecture/names.ts';
import type { Notes } from '../deployment.ts';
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
  /** For a broker. */
  readonly consumers: DraftService[];
  coordinator?: DraftService;
}

export interface InferredCalls {
  /** Callers before the services that they call. */
  readonly services: readonly DraftService[];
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
    ? calls.filter(({ target, optional }) => isServer(target) && optional === undefined)
    : [];
  return routed.length > 1 ? routed : [];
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
  const [done, open] = [new Set<DraftService>(), new Set<DraftService>()];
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

/** The most exposed servers that no other one of them calls. Consumers and stores count only if there is nothing else. */
function entriesOf(services: readonly DraftService[]): DraftService[] {
  const servers = services.filter((each) => isServer(each) && each.workload.consumes === undefined);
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

export function buildCallGraph({ workloads, recorded }: ImportedSystem, { gaps }: Notes): InferredCalls {
  const names = serviceNames(workloads);
  const all = workloads.map((workload, i): DraftService => ({ name: names[i], workload, calls: [], consumers: [] }));
  for (const service of all) {
    const { calls, coordinator } = service.workload;
    service.calls = calls.map((call) => ({ ...call, target: all[call.target] }));
    service.coordinator = coordinator === undefined ? undefined : all[coordinator];
  }
  const outerFirst = ({ workload: { exposure, isRouter, name } }: DraftService): number =>
    (exposure === 'public' ? 0 : 3) + (isRouter ? 0 : isFrontName(name) ? 1 : 2);
  const ordered = [...all].sort((a, b) => outerFirst(a) - outerFirst(b));
  const dropped: string[] = [];
  breakCycles(ordered, dropped);
  for (const service of all) {
    const broker = all[service.workload.consumes?.target ?? -1];
    if (broker === undefined) continue;
    // Otherwise each message would cause another.
    dropCalls(service, (target) => reachableFrom([target]).has(broker), dropped);
    broker.consumers.push(service);
  }
  const services = breakCycles(ordered, dropped);
  if (dropped.length > 0) gaps.push(`these calls would close a cycle, and are left out: ${listed(dropped)}`);
  return { services, entries: recorded?.entries.map((i) => all[i]) ?? entriesOf(all), nameOf: (i) => names[i] };
}

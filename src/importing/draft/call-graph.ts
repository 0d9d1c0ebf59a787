/** Decides which workloads become services, what they are called, who calls whom, and where users' requests enter. */
import { isName } from '../../scenario/decode/scalars.ts';
import { ImportError, printable } from '../import-error.ts';
import type { ImportedSystem, Workload } from '../system.ts';

export interface DraftService {
  /** Valid in a scenario without quotes, and unique. */
  readonly name: string;
  readonly workload: Workload;
  /** Acyclic. `isAssumed`: the input does not show this call. */
  calls: { readonly target: DraftService; readonly isAssumed: boolean }[];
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

export const isStore = ({ workload }: DraftService): boolean => workload.software?.role === 'store';
export const isProxy = ({ workload }: DraftService): boolean => workload.software?.role === 'proxy';
const isApplication = ({ workload }: DraftService): boolean => workload.software === undefined;
const holdsData = (service: DraftService): boolean => !isApplication(service) && !isProxy(service);

export const titleOf = ({ kind, namespace = 'default', name }: Workload): string =>
  printable(`${kind} ${namespace === 'default' ? '' : `${namespace}/`}${name}`);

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

export function reachableFrom(roots: readonly DraftService[]): Set<DraftService> {
  const reached = new Set(roots);
  for (const service of reached) for (const { target } of service.calls) reached.add(target);
  return reached;
}

/** Removes the calls that close a cycle, searching from the services in their order. Returns callers first. */
function breakCycles(services: readonly DraftService[], ignored: string[]): DraftService[] {
  const [done, open] = [new Set<DraftService>(), new Set<DraftService>()];
  const visit = (service: DraftService): void => {
    if (done.has(service)) return;
    open.add(service);
    for (const { target } of service.calls) {
      if (open.has(target)) ignored.push(`the call from ${service.name} to ${target.name}: it closes a cycle`);
      else visit(target);
    }
    service.calls = service.calls.filter(({ target }) => !open.has(target));
    open.delete(service);
    done.add(service);
  };
  for (const service of services) visit(service);
  return [...done].reverse();
}

/** Proxies and applications often have their targets in files or Secrets. Without these calls, a failed database would cost nothing. */
function assumeMissingCalls(services: readonly DraftService[]): void {
  const isCalled = (service: DraftService): boolean =>
    services.some(
      ({ workload, calls }) => workload.exposure !== 'none' && calls.some(({ target }) => target === service),
    );
  const served = services.filter((each) => isApplication(each) && each.workload.exposure !== 'none');
  const backends = served.filter((each) => each.workload.exposure === 'internal' && !isCalled(each));
  for (const proxy of services.filter((each) => isProxy(each) && each.workload.exposure === 'public')) {
    if (proxy.calls.length === 0) proxy.calls = backends.map((target) => ({ target, isAssumed: true }));
  }
  const reached = reachableFrom(entriesOf(services));
  const applications = services.filter((each) => isApplication(each) && reached.has(each));
  const hidden = applications.filter(({ workload }) => workload.hasHiddenConfiguration);
  const innermost = applications.filter(({ calls }) => !calls.some(({ target }) => isApplication(target)));
  for (const target of services.filter(holdsData)) {
    if (services.some(({ calls }) => calls.some((call) => call.target === target))) continue;
    for (const caller of hidden.length > 0 ? hidden : innermost) caller.calls.push({ target, isAssumed: true });
  }
}

/** The most exposed services that no other one of them calls. Stores count only if there is nothing else. */
function entriesOf(services: readonly DraftService[]): DraftService[] {
  const servers = services.filter((each) => !holdsData(each));
  const exposed = ['public', 'internal', 'none'].map((exposure) =>
    servers.filter(({ workload }) => workload.exposure === exposure),
  );
  const candidates = exposed.find((some) => some.length > 0) ?? services;
  const behind = reachableFrom(candidates.flatMap(({ calls }) => calls.map(({ target }) => target)));
  return candidates.filter((each) => !behind.has(each));
}

export function buildCallGraph({ workloads, recorded }: ImportedSystem, ignored: string[]): InferredCalls {
  const names = serviceNames(workloads);
  const all = workloads.map((workload, i): DraftService => ({ name: names[i], workload, calls: [] }));
  const kept = all.filter(({ workload }) => {
    const { software, replicas } = workload;
    if (software?.role === 'tool') ignored.push(`${titleOf(workload)}: ${software.name} serves no user requests`);
    else if (replicas === 0) ignored.push(`${titleOf(workload)}: it has 0 replicas`);
    return software?.role !== 'tool' && replicas !== 0;
  });
  if (kept.length === 0) {
    const found = ignored.slice(0, 10).map((line) => `\n  ignored: ${line}`);
    throw new ImportError(`the input has no Deployment, StatefulSet or Compose service to simulate${found.join('')}`);
  }
  for (const service of kept.filter((each) => !holdsData(each))) {
    const targets = service.workload.calls
      .map(({ target }) => all[target])
      .filter((each) => each !== service && kept.includes(each));
    service.calls = targets.map((target) => ({ target, isAssumed: false }));
  }
  const outerFirst = (each: DraftService): number =>
    (each.workload.exposure === 'public' ? 0 : 2) + Number(!isProxy(each));
  const ordered = [...kept].sort((a, b) => outerFirst(a) - outerFirst(b));
  breakCycles(ordered, ignored);
  if (recorded === undefined) assumeMissingCalls(kept);
  const services = breakCycles(ordered, ignored);
  return { services, entries: recorded?.entries.map((i) => all[i]) ?? entriesOf(kept), nameOf: (i) => names[i] };
}

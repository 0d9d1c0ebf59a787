/** Installs services and clients through the contracts of their kinds. */

import { blame } from '../../core/blame.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { NodePlan } from '../cluster/topology.ts';
import type { NodeId } from '../kernel/observation.ts';
import type { Period } from '../measure/measured-requests.ts';
import { MetricMeter } from '../measure/meter.ts';
import type { KeySpace } from '../workload/probe-keys.ts';
import { ONE_PARTITION } from '../workload/probe-keys.ts';
import { coveringDeletions } from './backups/damaged-keys.ts';
import { CallCounter, type CallEnded, CountedEgress } from './calls/call-counter.ts';
import { CallPolicies } from './calls/policy/call-policies.ts';
import type { Client } from './client.ts';
import type { CallerSite, Egress } from './egress.ts';
import { installCallingClient } from './install-calling-client.ts';
import { probeShares, type SessionPath } from './probe-path.ts';
import {
  allCallsOf,
  auxiliaryMachineOf,
  callGraphOf,
  dependenciesOf,
  kindOf,
  nodesOf,
  serviceKinds,
} from './registry.ts';
import type { BaseSpec, Service, Services } from './service.ts';
import type { Callable, ClientSite, InstallContext, ServiceKind, SystemSpec } from './service-kind.ts';

export interface InstallerOptions
  extends Pick<InstallContext, 'cluster' | 'kernel' | 'trace' | 'seed' | 'system' | 'hasControlPlane' | 'gates'> {
  /** Told of every call between services that has ended. Absent without monitoring. */
  readonly callEnded?: CallEnded;
  /** The cluster with which a service is installed, if that is not the plain one. */
  readonly host?: (service: string, cluster: Cluster) => Cluster;
  /** The measured period. */
  readonly period: Period;
}

export interface ServiceInstaller extends Pick<InstallContext, 'service'> {
  /** Those that are installed so far. */
  readonly services: Services;
  /** By target: the calls between services. A service that only clients call has no entry. */
  readonly callCounters: ReadonlyMap<string, CallCounter>;
  readonly limitUse: CallPolicies['limitUse'];
  /** By service, for those that have asked for one. */
  readonly meters: ReadonlyMap<string, MetricMeter>;
  /** Installs the services of the selected kinds, in the order of the registry. */
  install(select: (kind: ServiceKind) => boolean): void;
  /** In the order of the scenario. Their targets must be installed. */
  installClients(): Client[];
  /** As `InstallContext.connect`, with a process that does not keep its machine in use: see `ProcessPlan.daemon`. */
  connectDaemon(caller: CallerSite): Egress;
}

export function createServiceInstaller({ callEnded, host, period, ...world }: InstallerOptions): ServiceInstaller {
  const { kernel, system, gates } = world;
  const services = new Map<string, Service>();
  const policies = new CallPolicies();
  const callCounters = new Map<string, CallCounter>();
  const counterOf = (target: string): CallCounter =>
    getOrCreate(callCounters, target, () => new CallCounter(target, kernel, callEnded));
  const meters = new Map<string, MetricMeter>();
  const context: InstallContext & { connect(caller: CallerSite, cluster: Cluster): Egress } = {
    auxiliaryNode: (spec) => auxiliaryNode(system.topology.nodes, spec),
    meter(spec) {
      const { metrics } = kindOf(spec);
      if (metrics === undefined) throw blame(spec.kind, new RangeError(`the kind ${spec.kind} declares no metrics`));
      return getOrCreate(meters, spec.name, () => new MetricMeter(metrics, kernel, period, spec.name));
    },
    service(name) {
      const service = services.get(name);
      if (service === undefined) throw new RangeError(`unknown service ${name}`);
      return service;
    },
    connect(caller, cluster?: Cluster) {
      const { target, callable } = findCallable(system, caller.service, caller.call.target);
      const own = cluster ? { ...context, cluster } : context;
      const egress = policies.apply(callable.connect(target, caller, own), caller, target, own);
      return new CountedEgress(egress, counterOf(target.name));
    },
    countCalls(target) {
      const counter = counterOf(target);
      return () => {
        const calledAt = counter.begin();
        return (isAnswered) => counter.end(isAnswered, calledAt);
      };
    },
    probePaths: (spec) => probePaths(system, spec),
    callerZones: (target) =>
      system.services
        .filter((spec) => allCallsOf(spec).some((call) => call.target === target))
        .flatMap((spec) => nodesOf(spec).map((node) => system.topology.nodes[node].zone)),
    ...world,
  };
  const contextOf = ({ name }: BaseSpec): InstallContext => {
    const hosting = host?.(name, world.cluster) ?? world.cluster;
    const cluster = gates?.get(name)?.guard(hosting) ?? hosting;
    return cluster === world.cluster ? context : { ...context, cluster };
  };
  return {
    services,
    callCounters,
    limitUse: policies.limitUse,
    meters,
    service: context.service,
    install(select) {
      for (const kind of [...serviceKinds.values()].filter(select)) {
        const installed = system.services
          .filter((spec) => spec.kind === kind.name)
          .map((spec) => kind.install(spec, contextOf(spec)));
        for (const service of installed) services.set(service.spec.name, service);
        for (const service of installed) service.start?.();
      }
    },
    connectDaemon: (caller) =>
      context.connect(caller, {
        ...world.cluster,
        addProcess: (plan) => world.cluster.addProcess({ ...plan, daemon: true }),
      }),
    installClients: () => installClients(context, policies),
  };
}

function installClients(context: InstallContext, policies: CallPolicies): Client[] {
  const { system } = context;
  let sessions = 0;
  return system.clients.map((spec) => {
    const { target, callable } = findCallable(system, spec.name, spec.target);
    const nodes = system.topology.nodes
      .filter(({ role, name }) => role === 'client' && name.startsWith(`${spec.name}@`))
      .map(({ id }) => id);
    const keySpace = spec.kind === 'probe' ? keySpaceOf(system, spec.target) : ONE_PARTITION;
    const site: ClientSite = { spec, nodes, firstSession: sessions, keySpace };
    sessions += spec.users;
    const connect = (caller: CallerSite): Egress =>
      policies.apply(callable.connect(target, caller, context), caller, target, context);
    return (
      callable.installClient?.(target, site, context) ??
      installCallingClient(site, connect, context, callable.librariesPerClient?.(target), (request) =>
        callable.workOf?.(target, context.seed, request),
      )
    );
  });
}

/** Sessions are numbered as in `installClients`. */
function probePaths({ clients, services }: SystemSpec, spec: BaseSpec): SessionPath[] {
  let end = 0;
  return clients.flatMap((client) => {
    end += client.users;
    if (client.kind !== 'probe' || client.path === undefined) return [];
    const shareOf = probeShares(client.path, callGraphOf(services));
    return { first: end - client.users, end, shares: dependenciesOf(spec).map(shareOf) };
  });
}

/** The keys that a probe of the service has to cover. */
export function keySpaceOf(system: SystemSpec, name: string): KeySpace {
  const spec = system.services.find((each) => each.name === name);
  const space = (spec && kindOf(spec).callable?.keySpace?.(spec, system)) ?? ONE_PARTITION;
  return reachesData(system, name) ? coveringDeletions(space, system) : space;
}

/** Whether the service holds data, or calls one that does. */
function reachesData({ services }: SystemSpec, name: string): boolean {
  const reached = new Set(services.filter((spec) => spec.name === name));
  for (const spec of reached) {
    if (kindOf(spec).holdsData) return true;
    for (const { target } of dependenciesOf(spec))
      for (const each of services) if (each.name === target) reached.add(each);
  }
  return false;
}

function findCallable(
  { services }: SystemSpec,
  caller: string,
  name: string,
): { readonly target: BaseSpec; readonly callable: Callable<BaseSpec> } {
  const target = services.find((spec) => spec.name === name);
  const callable = target && kindOf(target).callable;
  if (target === undefined || callable === undefined)
    throw new RangeError(`${caller} calls ${name}, which is no pool and no replicated store`);
  return { target, callable };
}

/** RangeError if the service needs an auxiliary machine and the topology lacks it. */
function auxiliaryNode(nodes: readonly NodePlan[], service: BaseSpec): NodeId | undefined {
  const auxiliary = auxiliaryMachineOf(service);
  if (auxiliary === undefined) return undefined;
  const machine = nodes.find(({ role, name }) => role === 'client' && name.startsWith(`${auxiliary.name}@`));
  if (machine === undefined) throw new RangeError(`no machine for ${auxiliary.name}`);
  return machine.id;
}

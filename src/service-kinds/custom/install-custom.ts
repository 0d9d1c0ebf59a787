/** Runs the servers of a plug-in's kind, one on each node of the service. */

import type { Environment, Process, ProcessId } from '../../algorithms/environment.ts';
import { overrideEnvironment } from '../../algorithms/override-environment.ts';
import type { ProcessPlan } from '../../engine/cluster/cluster.ts';
import type { NodeId } from '../../engine/kernel/observation.ts';
import type { Health } from '../../engine/measure/incidents/health.ts';
import { SERVING, sampleHealth } from '../../engine/measure/incidents/health.ts';
import { connectCalls } from '../../engine/service-runtime/calls/connect-calls.ts';
import type { Service } from '../../engine/service-runtime/service.ts';
import type { InstallContext } from '../../engine/service-runtime/service-kind.ts';
import { customExtrapolator, memoryOf } from './custom-extrapolator.ts';
import type { CustomCall, CustomServers } from './custom-messages.ts';
import type { CustomSpec, RequestServer, ServiceEvent, ServiceKindDefinition } from './definition.ts';
import { ServedRequest, type ServerIncarnation } from './served-request.ts';

/** What a system needs beyond the contract of plug-ins. `index` counts the nodes of the service. */
export interface ServerHooks {
  ended?(index: number): void;
  /** Takes the place of the servers' `request`. */
  take?(index: number, request: ServedRequest): void;
  /** The CPU costs and limits of the process with this name. Absent: it uses no CPU. */
  processPlan?(name: string): Partial<ProcessPlan>;
}

export function installCustom(
  definition: ServiceKindDefinition,
  spec: CustomSpec,
  context: InstallContext,
  hooks: ServerHooks = {},
): Service<CustomServers> {
  const { cluster, kernel, trace } = context;
  const { name: service, kind: serviceKind, nodes, options } = spec;
  const meter = context.meter(spec);
  const running = new Map<NodeId, { readonly server: RequestServer; readonly state: ServerIncarnation }>();
  // Messages are passed by reference, so a request is remembered for as long as its caller waits.
  const requests = new WeakMap<CustomCall, { readonly node: NodeId; readonly request: ServedRequest }>();
  const servers: ProcessId[] = [];
  for (const [index, node] of nodes.entries()) {
    const name = `${service}@${cluster.topology.nodes[node].name}`;
    const calls = connectCalls(spec, { name, node, index }, context);
    const report = (event: ServiceEvent): void =>
      trace.publish({ kind: 'service-event', time: kernel.now, service, serviceKind, node, event });
    const create = (environment: Environment): Process => {
      const state: ServerIncarnation = {
        service,
        environment,
        simulatedClock: kernel,
        calls: calls.create(environment),
        pending: 0,
      };
      // A plug-in may take the members of its host apart, so they are bound.
      const server = definition.server({
        ...overrideEnvironment(environment, { record: (metric, value) => meter.record(metric, value) }),
        options,
        servers,
        calls: [...state.calls.targets],
        meter,
        report,
      });
      if (typeof server?.request !== 'function')
        throw new TypeError(`the server of the kind ${serviceKind} has no request(request)`);
      running.set(node, { server, state });
      return hostServer(server, (from, call) => {
        const request = new ServedRequest(state, from, call);
        requests.set(call, { node, request });
        trace.publish({ kind: 'served', time: kernel.now, service, node });
        return hooks.take ? hooks.take(index, request) : server.request(request.handle());
      });
    };
    const ended = (): void => {
      running.delete(node);
      hooks.ended?.(index);
    };
    servers.push(
      cluster.addProcess({ name, service, node, transport: 'stream', create, ended, ...hooks.processPlan?.(name) }),
    );
  }
  const inspect: CustomServers['inspect'] = (call) => {
    const held = requests.get(call);
    return held && (running.get(held.node)?.state === held.request.server ? held.request.inspect() : 'lost');
  };
  const held = (): number => [...running.values()].reduce((sum, { state }) => sum + state.pending, 0);
  const health = (): Health => {
    const down = nodes.filter((node) => !cluster.isRunning(node)).length;
    return down === 0 ? SERVING : { state: down === nodes.length ? 'down' : 'degraded', cause: 'replica down' };
  };
  return {
    spec,
    groups: [{ addresses: servers, inspect }],
    view: { name: service, replicas: () => nodes, leader: () => undefined },
    health: (watch) => [sampleHealth(watch, { name: service, nodes, health })],
    extrapolator: (options) => customExtrapolator({ spec, memory: memoryOf(definition, spec), held }, context, options),
    statusOn: (node) => [{ service, state: running.get(node)?.server.status?.() ?? 'serves', term: 0 }],
  };
}

/** The results of the handlers are passed on, so that the cluster notices an asynchronous one. */
function hostServer(server: RequestServer, take: (from: ProcessId, call: CustomCall) => unknown): Process {
  return {
    start: (recovered) => server.start?.(recovered),
    receive: (from, message) =>
      message.kind === 'service-call' ? take(from, message as CustomCall) : server.receive?.(from, message),
    timeout: (timer) => server.timeout?.(timer),
    synced: (token) => server.synced?.(token),
    storageFailed: (token, error) => server.storageFailed?.(token, error),
    disconnected: (peer) => server.disconnected?.(peer),
  };
}

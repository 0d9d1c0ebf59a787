/** Runs the servers of a plug-in's kind, one on each node of the service. */

import type { Environment, Process, ProcessId } from '../../algorithms/environment.ts';
import { overrideEnvironment } from '../../algorithms/override-environment.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Health } from '../../measure/incidents/health.ts';
import { SERVING, sampleHealth } from '../../measure/incidents/health.ts';
import { anyOf } from '../../scenario/problems/phrases.ts';
import type { MakeCalls } from '../../services/calls/connect-calls.ts';
import { connectCalls } from '../../services/calls/connect-calls.ts';
import type { Service } from '../../services/service.ts';
import type { InstallContext } from '../../services/service-kind.ts';
import type { CustomCall, CustomReply } from './custom-caller.ts';
import { MESSAGE_BYTES, SYMPTOMS } from './custom-caller.ts';
import type { CustomSpec, RequestServer, ServiceEvent, ServiceKindDefinition } from './definition.ts';

/** The addresses of the servers, in the order of the nodes. */
export type CustomServers = readonly ProcessId[];

export function installCustom(
  definition: ServiceKindDefinition,
  spec: CustomSpec,
  context: InstallContext,
): Service<CustomServers> {
  const { cluster, kernel, trace } = context;
  const { name: service, kind: serviceKind, nodes, options } = spec;
  const meter = context.meter(spec);
  const running = new Map<NodeId, RequestServer>();
  const servers: ProcessId[] = [];
  for (const [index, node] of nodes.entries()) {
    const name = `${service}@${cluster.topology.nodes[node].name}`;
    const calls = connectCalls(spec, { name, node, index }, context);
    const report = (event: ServiceEvent): void =>
      trace.publish({ kind: 'service-event', time: kernel.now, service, serviceKind, node, event });
    const served = (): void => trace.publish({ kind: 'served', time: kernel.now, service, node });
    const create = (environment: Environment): Process => {
      // A plug-in may take the members of its host apart, so they are bound.
      const server = definition.server({ ...overrideEnvironment(environment, {}), options, servers, meter, report });
      if (typeof server?.request !== 'function')
        throw new TypeError(`the server of the kind ${serviceKind} has no request(request)`);
      running.set(node, server);
      return hostServer(server, environment, calls.create(environment), served);
    };
    servers.push(
      cluster.addProcess({ name, service, node, transport: 'stream', create, ended: () => running.delete(node) }),
    );
  }
  const health = (): Health => {
    const down = nodes.filter((node) => !cluster.isRunning(node)).length;
    return down === 0 ? SERVING : { state: down === nodes.length ? 'down' : 'degraded', cause: 'replica down' };
  };
  return {
    spec,
    groups: [servers],
    view: { name: service, replicas: () => nodes, leader: () => undefined },
    health: (watch) => [sampleHealth(watch, { name: service, nodes, health })],
    statusOn: (node) => [{ service, state: running.get(node)?.status?.() ?? 'serves', term: 0 }],
  };
}

/** The results of the handlers are passed on, so that the cluster notices an asynchronous one. */
function hostServer(
  server: RequestServer,
  environment: Environment,
  makeCalls: MakeCalls,
  served: () => void,
): Process {
  function take(from: ProcessId, { id, request }: CustomCall): unknown {
    const deadline = environment.now() + request.timeout;
    let isAnswered = false;
    const reply = (outcome: Omit<CustomReply, 'kind' | 'id'>): void =>
      environment.send(from, { kind: 'service-reply', id, ...outcome } as CustomReply, MESSAGE_BYTES);
    served();
    return server.request({
      key: request.key >>> 0,
      succeed(ended) {
        if (isAnswered) return;
        isAnswered = true;
        makeCalls({ ...request, timeout: deadline - environment.now() }, (ok, downstream) => {
          reply({ ok, downstream });
          ended?.(ok);
        });
      },
      fail(reason = 'error') {
        if (!Object.hasOwn(SYMPTOMS, reason))
          throw new RangeError(`a request fails with ${anyOf(Object.keys(SYMPTOMS))}, not ${reason}`);
        if (!isAnswered) reply({ ok: false, reason });
        isAnswered = true;
      },
    });
  }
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

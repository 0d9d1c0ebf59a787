/**
 * A complete kind of service, which importing this file registers: one node answers every call after a fixed delay. It has the
 * parts of a built-in kind in `service-kinds/`: the kind itself, its format and its registration.
 */

import type { Environment, Message, ProcessId } from '../../../src/algorithms/environment.ts';
import type { Micros } from '../../../src/core/time.ts';
import type { NodeId } from '../../../src/engine/kernel/observation.ts';
import { SERVING, sampleHealth } from '../../../src/engine/measure/incidents/health.ts';
import { means } from '../../../src/engine/measure/metric-meaning.ts';
import type { CallerSite, Egress } from '../../../src/engine/service-runtime/egress.ts';
import { addServiceKind } from '../../../src/engine/service-runtime/registry.ts';
import { groupOf } from '../../../src/engine/service-runtime/service.ts';
import type { InstallContext, ServiceKind } from '../../../src/engine/service-runtime/service-kind.ts';
import type { IdleState } from '../../../src/engine/service-runtime/steady-state.ts';
import { serviceNodes } from '../../../src/scenario/compile/service-context.ts';
import { quantity } from '../../../src/scenario/decode/quantity.ts';
import { optional, record, required } from '../../../src/scenario/decode/record.ts';
import type { Decoded } from '../../../src/scenario/decode/shape.ts';
import { nodesShape, serviceKindField } from '../../../src/scenario/format/service-fields.ts';
import { unlessEverywhere } from '../../../src/scenario/print/node-list.ts';
import { printQuantity } from '../../../src/scenario/print/print-quantity.ts';
import { mapping } from '../../../src/scenario/print/yaml-layout.ts';
import type { ServiceFormat } from '../../../src/scenario/service-format.ts';

interface EchoSpec {
  readonly kind: 'echo';
  readonly name: string;
  /** The first one answers. */
  readonly nodes: readonly NodeId[];
  readonly delay: Micros;
}

interface Echo {
  readonly name: string;
  readonly process: ProcessId;
}

interface Ping extends Message {
  readonly id: number;
}

const BYTES = 64;
const PASSIVE = { start() {}, synced() {}, storageFailed() {} };

function connect({ name: target }: EchoSpec, { name, service, node }: CallerSite, context: InstallContext): Egress {
  const waiting = new Map<number, (ok: boolean) => void>();
  let environment: Environment;
  let serial = 0;
  const end = (id: number, ok: boolean): void => {
    const done = waiting.get(id);
    waiting.delete(id);
    done?.(ok);
  };
  const process = context.cluster.addProcess({
    name,
    service,
    node,
    transport: 'datagram',
    create(created) {
      environment = created;
      return { ...PASSIVE, receive: (_, ping) => end((ping as Ping).id, true), timeout: (id) => end(id, false) };
    },
  });
  return {
    process,
    call({ timeout }, done) {
      const ping: Ping = { kind: 'ping', id: serial++ };
      waiting.set(ping.id, done);
      environment.setTimer(ping.id, timeout);
      environment.send(groupOf(echoKind, context.service(target)).process, ping, BYTES);
    },
  };
}

function idleState({ name, nodes: [node], delay }: EchoSpec): IdleState {
  const free = { kind: 'constant', value: 0 } as const;
  const costs = {
    name,
    service: name,
    share: 1,
    transport: 'datagram',
    requestCost: free,
    messageCost: free,
    peers: 0,
  } as const;
  const servers = { leader: node, running: [node], runningVoters: 1, spareVoters: 1, syncs: 'none', delay } as const;
  return { name: 'echoes', servers: [{ ...costs, ...servers }] };
}

const echoKind: ServiceKind<EchoSpec, Echo> = {
  name: 'echo',
  settings: [],
  hasLeader: true,
  callable: { connect },
  idle: { isPeriodic: () => true },
  metrics: {
    section: 'echoes',
    title: 'Echo services',
    metrics: {
      answered: { title: 'pings answered', ...means('count', 'higher'), series: true },
      waiting: { title: 'pings waiting', ...means('number', 'lower'), series: true },
      delay: { title: 'time to answer', ...means('seconds', 'lower'), over: 'quantiles' },
    },
  },
  nodes: ({ nodes }) => nodes,
  install(spec, context) {
    const { cluster } = context;
    const meter = context.meter(spec);
    const { name, nodes, delay } = spec;
    const process = cluster.addProcess({
      name,
      service: name,
      node: nodes[0],
      transport: 'datagram',
      create(environment) {
        let waiting = 0;
        const received: [ProcessId, Message][] = [];
        return {
          ...PASSIVE,
          receive(from, ping) {
            environment.setTimer(received.push([from, ping]) - 1, delay);
            meter.set('waiting', ++waiting);
          },
          timeout(index) {
            meter.add('answered');
            meter.set('waiting', --waiting);
            meter.record('delay', delay / 1e6);
            environment.send(...received[index], BYTES);
          },
        };
      },
    });
    const echo: Echo = { name, process };
    return {
      spec,
      groups: [echo],
      view: { name, replicas: () => nodes, leader: () => nodes[0] },
      steadyState: { idle: () => (cluster.isRunning(nodes[0]) ? idleState(spec) : undefined) },
      health: (context) => [
        sampleHealth(context, {
          name,
          nodes,
          health: () => (cluster.isRunning(nodes[0]) ? SERVING : { state: 'down', cause: 'leader crash' }),
        }),
      ],
      statusOn: (node) => [{ service: name, state: node === nodes[0] ? 'echoes' : 'stands by', term: 0 }],
    };
  },
};

const echoShape = () =>
  record('an echo service such as {kind: echo, delay: 1ms}', {
    kind: serviceKindField('echo', 'answers every call'),
    nodes: optional(nodesShape, 'the first one answers'),
    delay: required(quantity('duration'), 'from a call to its answer'),
  });

const echoFormat: ServiceFormat<EchoSpec, Decoded<ReturnType<typeof echoShape>>> = {
  kind: echoKind,
  placeholder: '<echo>',
  minimal: 'echo: {kind: echo, delay: 1ms}',
  shape: echoShape,
  compile: ({ name, key, draft: { kind, nodes, delay } }, { places, reporter }) => ({
    kind,
    name,
    nodes: serviceNodes(name, key, nodes, places, reporter),
    delay,
  }),
  print: ({ kind, nodes, delay }, { servers }) =>
    mapping(['kind', kind], ['nodes', unlessEverywhere(nodes, servers)], ['delay', printQuantity('duration', delay)]),
};

addServiceKind(Object.assign(echoKind, { format: echoFormat }));

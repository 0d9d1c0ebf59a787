/**
 * A trace in the Chrome trace-event format (Google, "Trace Event Format", 2016), which ui.perfetto.dev opens: a process
 * for each node with its terms, roles and outages as slices, messages as flow arrows, client operations as asynchronous
 * slices; a process of the cluster with faults, as global instants and as asynchronous slices, and the time that was skipped.
 * Times are calendar microseconds; with a warm-up, which lies before the calendar's zero, they count from its start.
 *
 * Slices are written when they end, and the footer ends what is still open at the time of the last observation; the
 * format does not ask for order. With a window, what is open when it begins begins there. Pools and jobs: see
 * `load-events.ts`. `apply`, `log`, `proposal` and `served` have no picture here.
 */
import type { Micros } from '../../core/time.ts';
import type { MessageObservation, NodeId, NodeObservation, Observation } from '../../kernel/observation.ts';
import { createLoadEvents } from './load-events.ts';
import { createMessageLanes, createOpenSlices, MESSAGE_LENGTH, type TraceEvent } from './slices.ts';
import { beginOf, isWithin, type TraceFormat, type TraceOptions } from './trace-format.ts';

const CLUSTER = 1;
/** Node 0 is process 2: viewers take process 0 for the idle one. */
const pidOf = (node: NodeId): number => node + 2;

const LIFE = 1;
const DISK = 3;
/** Of the cluster. */
const SKIPPED = 2;
/** Threads of the first service's terms and roles; two more for each further service. */
const FIRST_SERVICE = 10;

/** How a node's life goes on: which outage ends and which begins. */
const OUTAGES: Readonly<Record<NodeObservation['change'], { ends: readonly string[]; begins?: string }>> = {
  start: { ends: ['down', 'paused'] },
  restart: { ends: ['down', 'paused'] },
  resume: { ends: ['paused'] },
  stop: { ends: ['paused'], begins: 'down' },
  crash: { ends: ['paused'], begins: 'down' },
  halt: { ends: ['paused'], begins: 'down' },
  pause: { ends: [], begins: 'paused' },
  wipe: { ends: [] },
};

/** What goes on after its observation, and so has to be followed before the window. */
const LASTING: ReadonlySet<Observation['kind']> = new Set<Observation['kind']>([
  ...(['node', 'fault', 'protocol', 'operation', 'alert', 'repair', 'maintenance'] as const),
  ...(['scaling', 'release', 'instance', 'task', 'job'] as const),
]);

export function createPerfetto({ nodes, window = {} }: TraceOptions): TraceFormat {
  const { from: opening, to: closing = Infinity } = window;
  /** Names of processes and threads that were needed so far. */
  const named = new Map<string, TraceEvent>();
  const serviceThreads = new Map<string, number>();
  const open = createOpenSlices();
  const flows = new Set<number>();
  const laneOf = createMessageLanes();
  /** Added to the calendar's times: as much of the warm-up, which lies before its zero, as the trace has. */
  let shift = 0;
  /** With the shift: where the trace begins, undefined until it does, and its latest time. */
  let start: Micros | undefined;
  let last = 0;
  /** The run goes on after the window. */
  let hasPassed = false;

  const name = (key: string, event: TraceEvent): TraceEvent[] => {
    if (named.has(key)) return [];
    const naming = { ph: 'M', ts: 0, ...event };
    named.set(key, naming);
    return [naming];
  };

  const thread = (node: NodeId, tid: number, label: string): TraceEvent[] => [
    ...name(`${node}`, {
      name: 'process_name',
      pid: pidOf(node),
      tid: 0,
      args: { name: nodes[node] ?? `node ${node}` },
    }),
    ...name(`${node} order`, {
      name: 'process_sort_index',
      pid: pidOf(node),
      tid: 0,
      args: { sort_index: pidOf(node) },
    }),
    ...name(`${node}/${tid}`, { name: 'thread_name', pid: pidOf(node), tid, args: { name: label } }),
  ];

  const threadsOf = (service: string): number => {
    const known = serviceThreads.get(service);
    if (known !== undefined) return known;
    const made = FIRST_SERVICE + 2 * serviceThreads.size;
    serviceThreads.set(service, made);
    return made;
  };

  const ofLoad = createLoadEvents({
    cluster: { pid: CLUSTER, tid: LIFE },
    pidOf,
    serviceThread: (node, service) => {
      const tid = threadsOf(service);
      return { tid, names: thread(node, tid, service) };
    },
    open,
    start: () => start ?? 0,
  });

  const roleKeys = new Map<NodeId, Set<string>>();
  const terms = new Map<string, number>();

  const endRolesOf = (node: NodeId, time: number): TraceEvent[] =>
    [...(roleKeys.get(node) ?? [])].flatMap((key) => {
      terms.delete(key);
      return [...open.end(`${key}/role`, time), ...open.end(`${key}/term`, time)];
    });

  const ofNode = (observation: NodeObservation, time: number): TraceEvent[] => {
    const { node, change, detail } = observation;
    const pid = pidOf(node);
    const { ends, begins } = OUTAGES[change];
    const key = (outage: string): string => `life/${node}/${outage}`;
    const events = [...thread(node, LIFE, 'life'), ...ends.flatMap((outage) => open.end(key(outage), time))];
    if (begins === 'down') events.push(...endRolesOf(node, time));
    if (begins !== undefined && !open.has(key(begins))) {
      open.begin(key(begins), { pid, tid: LIFE, name: begins, cat: 'life', ts: time, args: { by: change, detail } });
    }
    return [...events, { ph: 'i', s: 't', pid, tid: LIFE, name: change, cat: 'life', ts: time, args: { detail } }];
  };

  const ofMessage = (observation: MessageObservation, time: number): TraceEvent[] => {
    const { type, id, from, to, bytes, reason } = observation;
    const { kind } = observation.message;
    const node = type === 'send' ? observation.fromNode : observation.toNode;
    const { tid, label } = laneOf(node, time);
    const place = { pid: pidOf(node), tid };
    const flow = { ...place, cat: 'message', name: kind, id, ts: time };
    const events = thread(node, tid, label);
    if (type === 'drop') {
      flows.delete(id);
      const args = { from, to, bytes, reason };
      return [...events, { ph: 'i', s: 't', ...place, name: `dropped ${kind}`, cat: 'message', ts: time, args }];
    }
    const args = { id, from, to, bytes };
    events.push({ ph: 'X', ...place, name: `${type} ${kind}`, cat: 'message', ts: time, dur: MESSAGE_LENGTH, args });
    if (type === 'send') {
      flows.add(id);
      events.push({ ph: 's', ...flow });
    } else if (flows.delete(id)) {
      events.push({ ph: 'f', bp: 'e', ...flow });
    }
    return events;
  };

  const eventsOf = (observation: Observation, time: number): TraceEvent[] => {
    switch (observation.kind) {
      case 'node':
        return ofNode(observation, time);
      case 'message':
        return ofMessage(observation, time);
      case 'fault': {
        const { id, phase, fault, description, nodes } = observation;
        const cat = 'fault';
        const args = { description, nodes };
        const instant = { ph: 'i', s: 'g', pid: CLUSTER, tid: LIFE, name: `${fault} ${phase}s`, cat, ts: time, args };
        const slice = { pid: CLUSTER, tid: LIFE, name: fault, cat, id: `fault-${id}`, ts: time, args };
        return [
          instant,
          ...(phase === 'start' ? open.beginAsync(`fault/${id}`, slice) : open.end(`fault/${id}`, time)),
        ];
      }
      case 'skip': {
        const place = { pid: CLUSTER, tid: SKIPPED };
        const ts = Math.max(observation.from + shift, start ?? 0);
        const args = { seconds: (observation.time - observation.from) / 1e6 };
        const slice = { ph: 'X', ...place, name: 'idle, skipped', cat: 'skip', ts, dur: time - ts, args };
        return [...name('skipped', { name: 'thread_name', ...place, args: { name: 'time that was skipped' } }), slice];
      }
      case 'protocol': {
        const { node, service, process, event } = observation;
        const tid = threadsOf(service);
        const pid = pidOf(node);
        const events = [...thread(node, tid, `${service}: term`), ...thread(node, tid + 1, `${service}: role`)];
        if (event.type !== 'role') {
          const { type, ...args } = event;
          return [...events, { ph: 'i', s: 't', pid, tid: tid + 1, name: type, cat: 'protocol', ts: time, args }];
        }
        const { role, term, leader } = event;
        const key = `${service}/${process}`;
        const keys = roleKeys.get(node) ?? new Set();
        roleKeys.set(node, keys.add(key));
        events.push(...open.end(`${key}/role`, time));
        if (terms.get(key) !== term) {
          events.push(...open.end(`${key}/term`, time));
          terms.set(key, term);
          open.begin(`${key}/term`, { pid, tid, name: `term ${term}`, cat: 'protocol', ts: time, args: { process } });
        }
        const args = { process, term, leader };
        open.begin(`${key}/role`, { pid, tid: tid + 1, name: role, cat: 'protocol', ts: time, args });
        return events;
      }
      case 'operation': {
        const { id, type, node, client, f, key, value, user, attempts, reason } = observation;
        const slice = { pid: pidOf(node), tid: LIFE, name: `${client} ${f}`, cat: 'operation', id: `operation-${id}` };
        if (type === 'invoke') {
          const args = { key, value, user };
          return [...thread(node, LIFE, 'life'), ...open.beginAsync(`operation/${id}`, { ...slice, ts: time, args })];
        }
        return open.end(`operation/${id}`, time, { outcome: type, reason, attempts, value });
      }
      case 'disk': {
        const { node, change, records } = observation;
        const place = { pid: pidOf(node), tid: DISK };
        const instant = { ph: 'i', s: 't', ...place, name: change, cat: 'disk', ts: time, args: { records } };
        return [...thread(node, DISK, 'disk'), instant];
      }
      case 'apply':
      case 'log':
      case 'grounds':
      case 'proposal':
      case 'served':
      case 'skipped-writes':
      case 'defect':
        return [];
      case 'storage-write': {
        const { node, service, token, taken } = observation;
        const tid = threadsOf(service) + 1;
        const instant = { ph: 'i', s: 't', pid: pidOf(node), tid, cat: 'storage', ts: time, args: { token } };
        return [...thread(node, tid, `${service}: role`), { ...instant, name: taken ? 'writes' : 'write refused' }];
      }
      case 'suspicion': {
        const { node, by, service, change } = observation;
        const args = { by: service, from: nodes[by] };
        const instant = {
          ph: 'i',
          s: 'p',
          pid: pidOf(node),
          tid: LIFE,
          name: change,
          cat: 'suspicion',
          ts: time,
          args,
        };
        return [...thread(node, LIFE, 'life'), instant];
      }
      case 'alert': {
        const { alert, service, change, reason } = observation;
        const key = `alert/${alert}/${service}/${observation.nodes?.join() ?? ''}`;
        const slice = { pid: CLUSTER, tid: LIFE, name: alert, cat: 'alert', id: `${key}/${time}`, ts: time };
        return change === 'firing'
          ? open.beginAsync(key, { ...slice, args: { reason } })
          : open.end(key, time, { reason });
      }
      case 'repair': {
        const { rule, action = rule, change } = observation;
        const key = `repair/${rule}/${observation.nodes.join()}`;
        const [node] = observation.nodes;
        const place = { pid: pidOf(node), tid: LIFE };
        const slice = { ...place, name: action, cat: 'repair', id: `${key}/${time}`, ts: time, args: { rule } };
        if (change === 'noticed') return [];
        if (change === 'done') return open.end(key, time);
        return [...thread(node, LIFE, 'life'), ...open.beginAsync(key, slice)];
      }
      case 'maintenance': {
        const { name: work, node, change } = observation;
        if (node === undefined) {
          const place = { pid: CLUSTER, tid: LIFE, name: `maintenance ${work}: ${change}` };
          return [{ ph: 'i', s: 'g', ...place, cat: 'maintenance', ts: time, args: { detail: observation.detail } }];
        }
        const key = `maintenance/${work}/${node}`;
        const slice = {
          pid: pidOf(node),
          tid: LIFE,
          name: `${work}: ${change}`,
          cat: 'maintenance',
          id: key,
          ts: time,
        };
        return [...open.end(key, time), ...(change === 'done' ? [] : open.beginAsync(key, slice))];
      }
      case 'release': {
        const { service, release, change, detail } = observation;
        const place = { pid: CLUSTER, tid: LIFE, name: `release ${release} of ${service}: ${change}` };
        return [{ ph: 'i', s: 'g', ...place, cat: 'release', ts: time, args: { detail } }];
      }
      case 'reconfiguration': {
        const { service, order, change, detail = change } = observation;
        const place = { pid: CLUSTER, tid: LIFE, name: `order ${order} to ${service}: ${detail}` };
        return [{ ph: 'i', s: 'g', ...place, cat: 'reconfiguration', ts: time }];
      }
      case 'upgrade': {
        const { service, node, version, change } = observation;
        const place = { pid: node === undefined ? CLUSTER : pidOf(node), tid: LIFE, name: `${version} ${change}` };
        return [{ ph: 'i', s: 'p', ...place, cat: 'upgrade', ts: time, args: { service } }];
      }
      case 'attempt':
      case 'routing':
      case 'scaling':
      case 'instance':
      case 'task':
      case 'job':
        return ofLoad(observation, time);
    }
  };

  /** The trace begins at `time`: with the names so far, and with what is open. Viewers take no time before zero. */
  const enter = (time: Micros): TraceEvent[] => {
    shift = Math.max(0, -time);
    start = last = time + shift;
    const zero = { ph: 'i', s: 'g', pid: CLUSTER, tid: LIFE, name: 'the warm-up ends', ts: shift };
    return [...(shift > 0 ? [zero] : []), ...named.values(), ...open.enter(start)];
  };

  const lines = (events: readonly TraceEvent[]): string =>
    events.map((event) => `,\n${JSON.stringify(event)}`).join('');

  return {
    header: () => {
      const cluster = { ph: 'M', ts: 0, name: 'process_name', pid: CLUSTER, tid: 0, args: { name: 'faults' } };
      return `{"displayTimeUnit":"ms","traceEvents":[\n${JSON.stringify(cluster)}`;
    },
    observation(observation) {
      if (beginOf(observation) >= closing) {
        hasPassed = true;
        return '';
      }
      if (!isWithin(window, observation)) {
        if (LASTING.has(observation.kind)) eventsOf(observation, observation.time);
        return '';
      }
      const begun = start === undefined ? enter(opening ?? observation.time) : [];
      last = Math.min(observation.time, closing) + shift;
      return lines([...begun, ...eventsOf(observation, last)]);
    },
    footer(cut) {
      const begun = start === undefined ? enter(opening ?? 0) : [];
      if (hasPassed) last = closing + shift;
      const place = { pid: CLUSTER, tid: LIFE, ts: last };
      const end =
        cut === undefined ? [] : [{ ph: 'i', s: 'g', ...place, name: `the trace ends here: ${cut}`, cat: 'end' }];
      return `${lines([...begun, ...end, ...open.endAll(last)])}\n]}\n`;
    },
  };
}

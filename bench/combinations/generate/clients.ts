/** Probes and users, with every arrival process. Their load is low unless the constraints are harsh. */
import { ARRIVAL_KINDS } from '../../../src/engine/workload/arrival-kinds.ts';
import type { Draw, Mapping } from './draw.ts';
import { usedDomains } from './machines.ts';
import { type Constraints, callableServices, frontService, type Service, type System } from './system.ts';

/** Enough for three tiers and a chain of replicas in three regions. */
const TIMEOUT = '5s';
/** Longer than every generated run, so that requests arrive until the end. */
const RECORDING_SECONDS = 300;

type ArrivalKind = (typeof ARRIVAL_KINDS)[number]['name'];

const ARRIVALS: Readonly<Record<ArrivalKind, (system: System) => unknown>> = {
  poisson: () => '2/s',
  constant: () => '2/s',
  'on-off': () => ({ rate: '4/s', on: { exponential: '4s' }, off: { uniform: '1s..4s' } }),
  diurnal: () => ({ low: '1/s', high: '3/s', period: '2min', peak: '30s' }),
  schedule: () => [{ rate: '1/s' }, { at: '10s', rate: '2/s', over: '10s' }, { at: '25s', rate: '4/s', for: '5s' }],
  timestamps({ recordings }) {
    const times = Array.from({ length: 2 * RECORDING_SECONDS }, (_, i) => (i / 2 + (i % 3) / 10).toFixed(1));
    recordings['times.csv'] = `time\n${times.join('\n')}\n`;
    return 'times.csv';
  },
  rates({ recordings }) {
    recordings['rates.csv'] = 'time,rate\n0,2\n30,4\n60,1\n90,2\n';
    return 'rates.csv';
  },
};

/** The service in front has a probe and users. Each other service has users by chance. */
export function addClients(draw: Draw, system: System, constraints: Constraints): void {
  const callable = callableServices(system);
  const front = frontService(system);
  const every = constraints.skippable ? draw.seconds(2, 10) : draw.seconds(2, 4);
  const callees = ((front.entry.calls ?? []) as Mapping[]).map(({ target }) => target);
  const path = draw.maybe(front.kind === 'pool' ? 0.4 : 0, () => draw.pick(['all', ...callees]));
  const clients: Mapping = { probes: { kind: 'probe', target: front.name, every, timeout: TIMEOUT, path } };
  for (const service of callable) {
    if (service !== front && !draw.chance(0.3)) continue;
    clients[`${service.name}-users`] = {
      target: service.name,
      timeout: TIMEOUT,
      from: draw.maybe(0.15, () => `zone ${draw.pick(usedDomains(system.machines)).zone}`),
      // Users are dealt to the zones in the order of the file. Six divide evenly, so that order does not decide who meets a fault.
      users: draw.maybe(0.1, () => 6),
      ...drawLoad(draw, system, constraints),
      ...(service.kind === 'pool' ? drawPoolCalls(draw) : drawStoreCalls(draw, service)),
      ...draw.maybe(service.entry.kind === 'cache' ? 0.6 : 0, () => ({
        mix: { read: '70%', write: '30%' },
        keys: { uniform: 10 },
      })),
      retry: draw.maybe(0.4, () => draw.pick(['none', { attempts: 6 }])),
      ...draw.maybe(constraints.harsh ? 0.3 : 0, () => ({
        timeout: draw.pick(['3ms', '50ms', '30s']),
        attemptTimeout: undefined,
      })),
    };
  }
  if (front.kind !== 'pool' && !constraints.skippable && draw.chance(0.1)) {
    // By default a scripted client stands in the first zone of the file, which another order of the file would change.
    clients.script = { ...drawScript(draw, front), from: `zone ${system.machines.domains[0].zone}` };
  }
  system.file.clients = clients;
  system.file.objective = draw.maybe(0.3, () =>
    draw.pick(['99.9%', '99% within 2s', { share: '99%', within: '2s', clients: 'probes' }]),
  );
}

/** Beside other faults, the scripted client of a replicated store crashes with a call in flight. */
export function addClientCrash(draw: Draw, system: System): void {
  const { clients, faults } = system.file as { clients: Mapping; faults?: Mapping[] };
  if (clients.script === undefined || faults === undefined || frontService(system).kind !== 'replicated-store') return;
  const at = `${draw.pick([0, 10, 20])}.0002s`;
  faults.push({ crash: `script@${system.machines.domains[0].zone}`, at, for: draw.pick(['1ms', '15s']) });
}

function drawLoad(draw: Draw, system: System, { skippable, harsh }: Constraints): Mapping {
  if (skippable) return { arrivals: { [draw.pick(['poisson', 'constant'])]: draw.pick(['12/min', '1/s']) } };
  if (harsh && draw.chance(0.15)) return { arrivals: { poisson: '20/s' } };
  if (draw.chance(0.15)) return { concurrency: 3, think: { exponential: '1500ms' } };
  const { name } = draw.pick(ARRIVAL_KINDS);
  return { arrivals: { [name]: ARRIVALS[name](system) } };
}

const drawScript = (draw: Draw, { name, kind, nodes }: Service): Mapping => ({
  target: name,
  timeout: TIMEOUT,
  operations: draw.list(1, 6, (i) => ({
    at: `${10 * i}s`,
    [draw.pick(['read', 'write'])]: 'x',
    // The first three nodes of a file system keep its metadata.
    via: draw.pick(kind === 'file-system' ? nodes.slice(0, 3) : nodes),
  })),
});

const drawPoolCalls = (draw: Draw): Mapping => ({
  keys: { uniform: 1000 },
  priorities: draw.maybe(0.15, () => ({ 0: '50%', 1: '50%' })),
  hedge: draw.maybe(0.15, () => ({})),
  attemptTimeout: draw.maybe(0.2, () => '2s'),
  connectTimeout: draw.maybe(0.15, () => '1s'),
});

function drawStoreCalls(draw: Draw, { hasLeader }: Service): Mapping {
  const mixes: Mapping[] = [
    { write: '100%' },
    { read: '50%', write: '50%' },
    { read: '40%', write: '40%', delete: '20%' },
  ];
  // A store without a leader cannot compare and set.
  if (hasLeader) mixes.push({ read: '40%', write: '30%', cas: '30%' });
  return {
    mix: draw.pick(mixes),
    valueSize: draw.maybe(0.1, () => '20kB'),
    keys: draw.pick([
      { uniform: 1000 },
      { zipf: 0.99, count: 100 },
      { 'hot-set': { count: 100, hot: 10, share: '80%' } },
    ]),
  };
}

/** Limits the attempts of the clients of stores. Only a harsh limit is shorter than a healthy answer. */
export function addAttemptLimits(draw: Draw, system: System, { harsh }: Constraints): void {
  for (const client of Object.values(system.file.clients as Record<string, Mapping>)) {
    const target = system.services.find(({ name }) => name === client.target);
    const hasDefaults = client.kind !== 'probe' && client.timeout === undefined && client.retry === undefined;
    if (target === undefined || target.kind === 'pool' || !hasDefaults || !draw.chance(0.3)) continue;
    client.attemptTimeout = draw.pick(harsh ? ['2ms', '2s'] : ['2s']);
    client.retry = { lateAnswers: draw.chance(0.3), limitLast: draw.chance(0.3) };
  }
}

/** Removes the timeouts of all clients but the probes, and of some calls between services. */
export function removeTimeouts(draw: Draw, { file, services }: System): void {
  const clients = Object.values(file.clients as Record<string, Mapping>).filter(({ kind }) => kind !== 'probe');
  const calls = services.flatMap(({ entry }) => (Array.isArray(entry.calls) ? (entry.calls as Mapping[]) : []));
  for (const client of clients) client.timeout = 'none';
  for (const call of calls) if (call.target !== undefined && draw.chance(0.5)) call.timeout = 'none';
}

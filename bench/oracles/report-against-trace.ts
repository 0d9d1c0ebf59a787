/** The numbers of a report follow from the traces of its runs, for one seed and for several. */
import type { Trace } from '../../src/engine/kernel/trace.ts';
import type { Mapping } from '../combinations/generate/draw.ts';
import { type Edits, edited, type OracleCheck, type OracleVerdict, simulateFile } from './oracle.ts';
import { RECORDED, recompute, type TraceLog } from './recompute.ts';
import { behindPool, SUBJECTS, usersOf } from './subjects.ts';

/** Summaries keep a limited number of digits, and times are whole microseconds. */
const ROUNDING = { relative: 1e-4, absolute: 1e-6 };

const EARLY = { at: '3s', for: '5s' };
const OVERLAPPING = { at: '6s', for: '5s' };

const FAULTS: Readonly<Record<string, readonly Mapping[]>> = {
  crashes: [
    { crash: 'zone b', ...EARLY },
    { kill: 'zone c', ...OVERLAPPING },
  ],
  'a full disk and a pause': [
    { 'disk-full': 'all nodes', ...EARLY },
    { pause: 'zone b', ...OVERLAPPING },
  ],
};

const BUSY: Edits = {
  'services.tested.serviceTime': { exponential: '80ms' },
  'services.tested.node.cores': 1,
  'services.tested.balancer': 'random',
  // The queues drain before the end, so that every attempt enters the trace.
  'clients.users.arrivals': { schedule: [{ rate: '20/s' }, { at: '50s', rate: '0/s' }] },
  duration: '60s',
};

const BUSY_POOLS: Readonly<Record<string, Edits>> = {
  'a slow server': { 'faults.+': { 'slow-cpu': 'zone b', factor: 5, ...EARLY } },
  'retries after a crash': { 'faults.+': { kill: 'tested-1', ...EARLY }, 'clients.users.retry': undefined },
  'a burst': { 'clients.users.arrivals': { schedule: [{ rate: '2/s' }, { rate: '90/s', ...EARLY }] } },
  'processor sharing': { 'services.tested.queue': 'processor-sharing' },
  hedges: { 'clients.users.hedge': { after: '50ms', budget: '100%' } },
  'a closed loop': {
    'clients.users.arrivals': undefined,
    'clients.users.concurrency': 3,
    'clients.users.think': '20ms',
  },
  scaling: {
    'services.tested.spares': 3,
    'services.tested.operations': [
      { at: '5s', scale: 6 },
      { at: '15s', scale: 3 },
    ],
  },
  'repeated outages': { 'faults.+': { pause: 'nodes of tested', every: '17s', for: '3s' } },
};

/** The pool in front runs on the machines of the tested service. */
const SHARED_MACHINES: Edits = {
  topology: { zones: { a: { nodes: 1 }, b: { nodes: 1 }, c: { nodes: 1 } } },
  'services.tested.instances': undefined,
  'services.front.instances': undefined,
  'services.front.zones': undefined,
};

const probed = (file: Mapping): Mapping =>
  edited(file, {
    duration: '16s',
    'clients.users.from': undefined,
    'clients.users.timeout': '1s',
    'clients.users.retry': 'none',
    'clients.probes': { kind: 'probe', target: usersOf(file)!.target, every: '1s' },
  });

const valueAt = (summary: unknown, path: string): unknown =>
  path
    .split('.')
    .reduce(
      (parent, step) =>
        Array.isArray(parent) ? parent.find(({ id }) => id === step) : (parent as Mapping | undefined)?.[step],
      summary,
    );

function judge(file: Mapping, seeds: number[], spoil?: (log: TraceLog) => void): OracleVerdict {
  const logs: TraceLog[] = [];
  const record = (trace: Trace): void => {
    const log: TraceLog = { operation: [], attempt: [], served: [], instance: [], node: [] };
    for (const kind of RECORDED) trace.subscribe(kind, (observation) => log[kind].push({ ...observation } as never));
    logs.push(log);
  };
  const run = simulateFile(file, record, seeds);
  if (typeof run === 'string') return { outcome: 'wrong', detail: run };
  spoil?.(logs[0]);
  const misses = recompute(logs, run.scenario).flatMap(({ path, value, tolerance = ROUNDING.relative }) => {
    const reported = Number(valueAt(run.result.summary, path) ?? 0);
    const agrees = Math.abs(reported - value) <= tolerance * value + ROUNDING.absolute;
    return agrees ? [] : `${path} is ${reported}, and ${value} by the trace`;
  });
  return misses.length === 0 ? { outcome: 'right' } : { outcome: 'wrong', detail: misses.join('; ') };
}

/** `spoil` changes the first trace, for a test of the oracle itself. */
export function reportChecks(spoil?: (log: TraceLog) => void): OracleCheck[] {
  const ofKinds = SUBJECTS.filter(({ file }) => usersOf(file) !== undefined).flatMap(({ name, file }) =>
    Object.entries(FAULTS).flatMap(([title, faults]): [string, Mapping][] => [
      [`${title}: ${name}`, edited(probed(file), { faults })],
      [`${title}: ${name} beside a pool`, edited(probed(behindPool(file)), SHARED_MACHINES, { faults })],
    ]),
  );
  const ofPools = Object.entries(BUSY_POOLS).map(([title, edits]): [string, Mapping] => [
    `${title}: busy pool`,
    edited(probed(SUBJECTS[0].file), BUSY, edits),
  ]);
  return [...ofKinds, ...ofPools].flatMap(([name, file]) =>
    [[1], [2, 3, 4]].map((seeds) => ({
      name: `${name}, seeds ${seeds.join(' ')}`,
      run: () => judge(file, seeds, spoil),
    })),
  );
}

/** Two tiers with so many requests that the experiments on their causes are thinned, and two or three sources of losses. */
import type { Draw, Mapping } from './draw.ts';
import { drawMachines, takeNodes } from './machines.ts';
import type { System } from './system.ts';

/** The second has no headroom for a lost server. */
const BACKENDS: readonly (Mapping & { readonly kind: string })[] = [
  { kind: 'pool', serviceTime: '2ms', healthChecks: { every: '3s' } },
  { kind: 'pool', serviceTime: '8ms', concurrency: 1, healthChecks: { every: '2s' } },
  { kind: 'replicated-store', consensus: 'raft' },
  { kind: 'replicated-store', replication: 'primary-backup' },
];

function drawFault(draw: Draw, nodes: readonly string[]): Mapping {
  const kind = draw.pick(['crash', 'crash', 'stop', 'pause', 'slow-cpu']);
  const times = draw.chance(0.15)
    ? { every: { exponential: '2min' }, for: '20s' }
    : { at: draw.pick(['20s', '30s', '40s', '100s', '110s']), for: draw.pick(['10s', '20s', '40s']) };
  return { [kind]: draw.pick(nodes), factor: kind === 'slow-cpu' ? 30 : undefined, ...times };
}

export function drawBusySources(draw: Draw): System {
  const machines = drawMachines(draw);
  const [front, back] = [takeNodes(machines, 3, false), takeNodes(machines, 3, false)];
  const backend = draw.pick(BACKENDS);
  const release = { at: '60s', bad: { errors: draw.pick(['5%', '30%']), revertAfter: '1min' } };
  const web = {
    kind: 'pool',
    nodes: front,
    concurrency: 1000,
    serviceTime: '1ms',
    healthChecks: draw.maybe(0.7, () => ({ every: '3s' })),
    calls: [{ target: 'backend', share: draw.pick(['30%', '100%']) }],
    releases: draw.maybe(0.25, () => [release]),
  };
  const clients = {
    users: { target: 'web', arrivals: { poisson: '250/s' }, timeout: '500ms', retry: draw.maybe(0.5, () => 'none') },
    probes: draw.maybe(0.25, () => ({ kind: 'probe', target: 'web', every: '250ms' })),
  };
  const targets = [...front.slice(0, 2), ...back.slice(0, 2)];
  const services = [
    { name: 'backend', kind: backend.kind, nodes: back, entry: { ...backend, nodes: back }, hasLeader: false },
    { name: 'web', kind: 'pool', nodes: front, entry: web, hasLeader: false },
  ];
  const faults = draw.list(2, web.releases ? 2 : 3, () => drawFault(draw, targets));
  return { machines, services, file: { clients, faults }, recordings: {} };
}

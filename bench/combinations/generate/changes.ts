/** Planned changes: releases of pools, maintenance of nodes, and admin operations on stores. */
import { addConfigChange } from './backups.ts';
import type { Draw, Mapping } from './draw.ts';
import { takeNodes } from './machines.ts';
import { frontService, type Service, type System } from './system.ts';

/** One planned change or two, which may overlap. With `careless`, also those that are expected to lose requests. */
export function addChanges(draw: Draw, system: System, careless: boolean): void {
  if (draw.chance(0.3)) addConfigChange(draw, system, careless);
  draw.list(1, 2, () => addChange(draw, system, careless));
}

/** A release, an admin operation or maintenance. */
export function addChange(draw: Draw, system: System, careless: boolean): void {
  const service = draw.pick(system.services);
  const at = draw.seconds(1, 30);
  if (service.kind === 'pool' && draw.chance(0.7))
    addRelease(service, { at, ...drawRecurrence(draw, careless), ...drawRelease(draw, careless) });
  else if (service.kind === 'replicated-store' && service.hasLeader && draw.chance(0.5)) {
    service.entry.operations ??= [{ at, ...drawOperation(draw, system, service, careless) }];
  } else
    system.file.maintenance ??= {
      kernel: { at, ...drawRecurrence(draw, careless), ...drawMaintenance(draw, service, careless) },
    };
}

/** A release of the pool in front, whose servers fail every request. */
export function addBadRelease(draw: Draw, system: System): void {
  const bad = { errors: '100%', takes: draw.maybe(0.4, () => '1ms') };
  const release = { at: draw.seconds(5, 30), ...drawRelease(draw, false), bad };
  addRelease(frontService(system), release);
}

/** A careful change recurs only while there is time to complete it. Some occurrences are due while another is in progress. */
const drawRecurrence = (draw: Draw, careless: boolean): Mapping | undefined =>
  draw.maybe(0.3, () => ({ every: draw.pick(['15s', { exponential: '20s' }]), until: careless ? undefined : '50s' }));

function addRelease({ entry }: Service, release: Mapping): void {
  const earlier = (entry.releases ?? []) as Mapping[];
  if (earlier.every(({ at }) => at !== release.at)) entry.releases = [...earlier, release];
}

function drawRelease(draw: Draw, careless: boolean): Mapping {
  const steps = [
    { share: '25%', for: '15s' },
    { share: '50%', for: '15s' },
  ];
  const strategy = draw.pick([
    'rolling',
    { rolling: { surge: 0, unavailable: 1 } },
    { 'blue-green': { keep: '15s' } },
    { canary: { steps } },
    { canary: { steps, trafficRouting: true } },
  ]);
  if (careless && draw.chance(0.3)) return { batch: draw.pick([1, '100%']), pause: '2s' };
  return {
    strategy,
    minReady: draw.maybe(0.3, () => '10s'),
    analysis: draw.maybe(0.4, () => ({ failing: { expr: 'errors > 20%', window: '1min' } })),
    ...draw.maybe(careless ? 0.5 : 0, () => ({
      bad: {
        errors: '50%',
        takes: draw.maybe(0.4, () => '0s'),
        ...draw.maybe(0.5, () => ({ chance: '60%', revertAfter: draw.seconds(1, 40) })),
      },
      preStop: '0s',
    })),
  };
}

function drawMaintenance(draw: Draw, { nodes, entry }: Service, careless: boolean): Mapping {
  return {
    nodes: nodes.slice(0, draw.integer(1, 4)),
    takes: draw.pick(['2s', '15s']),
    grace: '5s',
    bad: draw.maybe(0.15, () => ({ chance: '50%', takes: '20s' })),
    speed: draw.maybe(0.1, () => 1.5),
    version: draw.maybe(entry.consensus === 'raft' ? 0.3 : 0, () => 'raft-2'),
    ...draw.maybe(careless ? 0.4 : 0, () => ({ order: 'as-listed', unavailable: '50%' })),
  };
}

function drawOperation(draw: Draw, system: System, { nodes, entry }: Service, careless: boolean): Mapping {
  if (entry.spares !== undefined && draw.chance(0.5))
    return { [draw.pick(['add-voter', 'add-learner'])]: entry.spares };
  if (draw.chance(0.5)) return { 'transfer-leadership': draw.pick(nodes) };
  if (careless && draw.chance(0.3)) return { restart: draw.pick(nodes) };
  const moved = draw.integer(1, 2);
  return {
    'run-on': [...nodes.slice(moved), ...takeNodes(system.machines, moved, false)],
    order: draw.maybe(careless ? 0.5 : 0, () => 'remove-first'),
  };
}

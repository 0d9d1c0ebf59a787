/** A system in which exactly one thing happens: a fault of any kind, a planned change, an external outage or a revocation. */
import { addConfigChange } from './backups.ts';
import { addChange } from './changes.ts';
import type { Draw, Mapping } from './draw.ts';
import { drawOneFault, drawSeveralFaults } from './faults.ts';
import { placeService } from './machines.ts';
import { AUTHORIZER, drawAccess } from './security.ts';
import type { Service, System } from './system.ts';

const securityOf = ({ file }: System) => (file.security ?? {}) as { access?: Mapping; certificates?: Mapping };
const guardsOf = (system: System): Mapping[] => Object.values(securityOf(system).access ?? {}) as Mapping[];

/** Removes every fault and change, in place. */
export function removeSources(system: System): void {
  const { file, services } = system;
  for (const key of ['faults', 'maintenance', 'configChanges']) delete file[key];
  for (const { entry } of services) for (const key of ['releases', 'operations', 'outages']) delete entry[key];
  for (const guard of guardsOf(system)) delete guard.revoke;
  delete securityOf(system).certificates?.rotations;
}

/** To be called last, because it removes the sources that other parts of the generator have drawn. */
export function addOneSource(draw: Draw, system: System): void {
  if (system.file.security === undefined && draw.chance(0.25))
    system.file.security = { access: drawAccess(draw, system, false) };
  if (draw.chance(0.6)) runAuthorizerOnNodes(draw, system);
  removeSources(system);
  const externals = system.services.filter(({ kind }) => kind === 'external');
  const guards = guardsOf(system);
  const at = draw.seconds(1, 40);
  // Faults and changes cannot name a service without nodes.
  const onNodes = { ...system, services: system.services.filter(({ nodes }) => nodes.length > 0) };
  if (externals.length > 0 && draw.chance(0.3)) draw.pick(externals).entry.outages = [{ at, for: '20s' }];
  else if (guards.length > 0 && draw.chance(0.15)) {
    const guard = draw.pick(guards);
    guard.revoke = { [draw.pick(Object.keys(guard.permissions as Mapping))]: at };
  } else if (draw.chance(0.05)) addConfigChange(draw, onNodes, true);
  else if (draw.chance(0.2)) addChange(draw, onNodes, true);
  else system.file.faults = [drawOneFault(draw, onNodes)];
}

/** Replaces all sources by two or three faults. To be called last. */
export function addSeveralFaults(draw: Draw, system: System): void {
  removeSources(system);
  system.file.faults = drawSeveralFaults(draw, {
    ...system,
    services: system.services.filter(({ nodes }) => nodes.length > 0),
  });
}

function runAuthorizerOnNodes(draw: Draw, { services, machines }: System): void {
  const index = services.findIndex(({ name }) => name === AUTHORIZER);
  if (index < 0) return;
  const { nodes, keys } = placeService(draw, machines, AUTHORIZER, draw.integer(1, 2), false);
  const entry = { kind: 'pool', ...keys, serviceTime: '1ms' };
  services[index] = { name: AUTHORIZER, kind: 'pool', nodes, entry, hasLeader: false } satisfies Service;
}

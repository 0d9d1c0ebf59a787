/** A service of a kind that a plug-in adds: the example's resolver, in front of the system and with users of its own. */
import { resolver } from '../../../examples/plugins/resolver.ts';
import type { ServiceKindDefinition } from '../../../src/kinds/custom/definition.ts';
import { withServiceKind } from '../../../src/kinds/custom/register-service-kind.ts';
import type { Draw, Mapping } from './draw.ts';
import { placeService } from './machines.ts';
import { frontService, type System } from './system.ts';

/** The cast is needed because the example is typed against the built package. */
export const withResolver = <T>(act: () => T): T => withServiceKind(resolver as unknown as ServiceKindDefinition, act);

export function addResolver(draw: Draw, system: System): void {
  const name = 'dns';
  const { nodes, keys } = placeService(draw, system.machines, name, draw.integer(1, 3), draw.chance(0.3));
  const entry = {
    kind: 'resolver',
    ...keys,
    ttl: draw.pick(['1s', '10s']),
    names: draw.pick([1, 100]),
    calls: [{ target: frontService(system).name, timeout: '5s' }],
  };
  system.services.push({ name, kind: entry.kind, nodes, entry, hasLeader: false });
  (system.file.clients as Mapping)[`${name}-users`] = { target: name, arrivals: { poisson: '2/s' }, timeout: '6s' };
}

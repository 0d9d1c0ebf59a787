/** Services of kinds that plug-ins add, each with users of its own: a resolver in front of the system, and a register beside it. */

import { join } from 'node:path';
import { resolver } from '../../../examples/plugins/resolver.ts';
import { abd } from '../../../examples/systems/abd.ts';
import { withKind } from '../../../src/engine/service-runtime/registry.ts';
import { bundleNode, createAsyncProcess } from '../../../src/programs/async-node/create-process.ts';
import { validSystem } from '../../../src/search/protocols/define-system.ts';
import type { ServiceKindDefinition } from '../../../src/service-kinds/custom/definition.ts';
import { withServiceKind } from '../../../src/service-kinds/custom/register-service-kind.ts';
import { systemKind } from '../../../src/service-kinds/custom/register-system.ts';
import { projectRoot } from '../../validation/project-root.ts';
import type { Draw, Mapping } from './draw.ts';
import { placeService } from './machines.ts';
import { frontService, type System } from './system.ts';

const raftCode = await bundleNode(join(projectRoot(), 'examples/async/raft-node.mjs'));

/** As in examples/async/raft.mjs, which imports the built package. */
const asyncRaft = validSystem({
  name: 'async-raft',
  nodes: { server: 3 },
  create: createAsyncProcess.bind(undefined, raftCode),
  operations: [{ f: 'read' }, { f: 'write' }],
  stamp: ({ f }: { f: string }, call: number) => (f === 'write' ? { f, value: call } : { f }),
  model: 'register',
});

const withRegisters = <T>(act: () => T): T =>
  withKind(systemKind(validSystem(abd())), () => withKind(systemKind(asyncRaft), act));

/** The cast is needed because the example is typed against the built package. */
export const withPlugInKinds = <T>(act: () => T): T =>
  withServiceKind(resolver as unknown as ServiceKindDefinition, () => withRegisters(act));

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

export function addRegister(draw: Draw, system: System): void {
  const name = 'register';
  const { nodes, keys } = placeService(draw, system.machines, name, 3, false);
  const kind = draw.pick(['abd', asyncRaft.name]);
  const entry = { kind, ...keys, cpu: { request: '1ms' }, queueLimit: 100 };
  system.services.push({ name, kind, nodes, entry, hasLeader: false });
  (system.file.clients as Mapping)[`${name}-users`] = {
    target: name,
    arrivals: { poisson: '1/s' },
    mix: { read: '50%', write: '50%' },
    timeout: '6s',
  };
}

/** A pool on the machines of another service, and two faults that overlap on one of them. */
import type { Draw, Mapping } from './draw.ts';
import { hasPermissions, type System } from './system.ts';

/** A full disk ends only the processes that write to it. The others hit the whole machine. */
const FIRST_FAULTS = ['disk-full', 'disk-full', 'pause', 'stop'];
const SECOND_FAULTS = ['crash', 'kill', 'stop', 'pause', 'isolate', 'disk-full'];

/** Both faults have healed after 55 s. The second ends within the first, or outlasts it. */
export function addSharedMachines(draw: Draw, system: System): void {
  const hosts = system.services.filter(({ entry }) => Array.isArray(entry.nodes));
  if (hosts.length === 0 || hasPermissions(system)) return;
  const { nodes } = draw.pick(hosts);
  const name = 'neighbour';
  const entry = { kind: 'pool', nodes: [...nodes], serviceTime: '1ms' };
  system.services.push({ name, kind: entry.kind, nodes, entry, hasLeader: false });
  (system.file.clients as Mapping)[`${name}-users`] = { target: name, arrivals: { poisson: '1/s' } };
  const node = draw.pick(nodes);
  const start = draw.integer(1, 25);
  (system.file.faults as Mapping[]).push(
    { [draw.pick(FIRST_FAULTS)]: node, at: `${start}s`, for: '15s' },
    { [draw.pick(SECOND_FAULTS)]: node, at: draw.seconds(start, start + 10), for: draw.pick(['2s', '20s']) },
  );
}

/** Limits on links, disks and nodes. Unless the system is harsh, they slow copies, snapshots and backups, but leave room for every request. */
import type { Draw } from './draw.ts';
import { type Constraints, type System, servicesOf } from './system.ts';

/** Time is never skipped over a limited link or disk. */
export function addBandwidths(draw: Draw, system: System, { harsh, skippable }: Constraints): void {
  const movesData =
    system.file.backups !== undefined ||
    servicesOf(system, 'sharded-store', 'replicated-store', 'file-system').length > 0;
  if (skippable || !draw.chance(movesData ? 0.4 : 0.05)) return;
  const limit = () => ({ bandwidth: draw.pick(harsh ? ['1MB/s', '10MB/s', '50MB/s'] : ['50MB/s', '200MB/s']) });
  const limited = draw.pick(['disks', 'links', 'both', 'nodes']);
  if (limited === 'nodes') {
    system.file.topology = { node: limit() };
    return;
  }
  system.file.topology = {
    node: limited === 'links' ? undefined : { disk: limit() },
    links: limited === 'disks' ? undefined : { 'same-zone': limit(), 'cross-zone': limit(), 'cross-region': limit() },
  };
}

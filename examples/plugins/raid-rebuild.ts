/** A RAID array is rebuilt after a disk replacement: every access takes longer, and parity costs CPU time. */
import type { FaultKind, Plugin } from 'fivenines';

export const raidRebuild: FaultKind = {
  name: 'raid-rebuild',
  summary: 'disk operations take `factor` times as long, and a quarter of the CPU is busy with parity',
  example: '{raid-rebuild: n1, factor: 50, at: 1h, for: 6h}',
  targets: 'nodes',
  groups: { min: 1, max: 1 },
  lasting: true,
  effects: { disk: 'slowed', cpu: 'slowed' },
  degradation: 'disk stall',
  strains: { what: 'disk', parameter: 'factor' },
  needs: 'disk',
  parameters: {
    factor: {
      type: 'number',
      doc: 'how many times as long an operation takes',
      default: 20,
      min: 1,
      max: 1_000_000,
      swarm: [20, 2, 200],
    },
  },
  inject({ cluster, servers, parameters }) {
    const factor = Number(parameters.factor);
    const ends = servers.flatMap((node) => [
      cluster.faultDisk(node, { type: 'slow', factor, stall: 0 }),
      cluster.slowCpu(node, 0.75),
    ]);
    return () => {
      for (const end of ends) end();
    };
  },
  describe: ([nodes], { factor }) => `rebuild of the disks (×${factor}) of ${nodes}`,
};

export default (({ registerFault }) => registerFault(raidRebuild)) satisfies Plugin;

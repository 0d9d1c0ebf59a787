import '../../examples/vsr/vsr.test.ts';
import { describe, expect, it } from 'vitest';
import { vsr } from '../../examples/vsr/vsr.ts';
import { MILLISECOND, SECOND } from '../../src/core/time.ts';
import type { PlannedFault } from '../../src/search/hunt/plan.ts';
import { planOf, runCluster } from '../../src/testing/run-cluster.ts';

const fault = (kind: string, node: string, at: number, length?: number): PlannedFault => ({
  kind,
  groups: [node],
  at: at * MILLISECOND,
  parameters: {},
  ...(length === undefined ? {} : { for: length * MILLISECOND }),
});

/** Only n1 and n2 have the write when n2 loses its disk. Then n1 fails, and the write is read. */
function violationsAfterWipe(blankDisk: string, faults: readonly PlannedFault[]): string[] {
  const plan = planOf(vsr, {
    options: { blankDisk },
    transport: 'datagram',
    operations: [
      { at: SECOND, f: 'write', key: 'x', client: 0 },
      { at: 7 * SECOND, f: 'read', key: 'x', client: 0 },
    ],
    faults: [fault('crash', 'n3', 900, 1100), fault('wipe', 'n2', 1500, 100), ...faults],
    healing: { at: 6 * SECOND, without: [0], within: 4 * SECOND },
    duration: 10 * SECOND,
  });
  return runCluster(vsr, plan).violations.map(({ property }) => property);
}

describe('the recovery of Viewstamped Replication', () => {
  const primaryAway = fault('isolate', 'n1', 1500, 1500);

  it('waits for a replica that has the committed entries, where a blank replica would lose them', () => {
    expect(violationsAfterWipe('recover', [primaryAway])).toEqual([]);
    expect(violationsAfterWipe('join', [primaryAway])).toContain('leader-completeness');
  });

  it('starts again after a crash, and survives one that follows it', () => {
    expect(violationsAfterWipe('recover', [fault('crash', 'n2', 1800, 50), fault('crash', 'n2', 3500, 50)])).toEqual(
      [],
    );
  });
});

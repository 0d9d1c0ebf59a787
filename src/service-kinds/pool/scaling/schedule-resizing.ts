/** Runs the `operations` of a pool. One that is due while the control plane is down waits for it, and so do the later ones. */

import { type Micros, SECOND } from '../../../core/time.ts';
import { type Kernel, PRIORITY } from '../../../engine/kernel/kernel.ts';
import type { Pool } from '../install-pool.ts';

const RETRY_INTERVAL: Micros = SECOND;

/** Call before `cluster.boot`. */
export function scheduleResizing(kernel: Kernel, pool: Pool): void {
  const { operations } = pool.spec;
  if (operations === undefined) return;
  let next = 0;
  const due = kernel.register(
    () => {
      if (pool.steered()) pool.resize(operations[next++].scale);
      if (next === operations.length) return;
      const earliest = pool.steered() ? kernel.now : kernel.now + RETRY_INTERVAL;
      kernel.at(Math.max(earliest, operations[next].at), PRIORITY.workload, due);
    },
    { name: `an operator scales ${pool.name}` },
  );
  kernel.at(operations[0].at, PRIORITY.workload, due);
}

/** What a control plane does for a batch cluster: its scheduler is told who is silent and who is gone, and starts tasks anew itself. */
import type { Batch } from '../batch/install-batch.ts';
import type { ManagedService } from '../control-plane/managed-service.ts';

export const batchControlPlaneHooks = (batch: Batch): ManagedService => ({
  nodes: batch.spec.nodes,
  silent: (machine) => batch.setHeard(machine, false),
  gone: batch.giveUp,
  replace() {},
  back: (machine) => batch.setHeard(machine, true),
});

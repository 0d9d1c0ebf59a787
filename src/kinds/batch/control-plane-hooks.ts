/**
 * Connects a batch cluster to the control plane. Its scheduler is told which machines are silent or gone, and restarts
 * their tasks itself.
 */

import type { ManagedService } from '../../services/control-plane/managed-service.ts';
import type { Batch } from '../batch/install-batch.ts';

export const batchControlPlaneHooks = (batch: Batch): ManagedService => ({
  nodes: batch.spec.nodes,
  silent: (machine) => batch.setHeard(machine, false),
  gone: batch.giveUp,
  replace() {},
  back: (machine) => batch.setHeard(machine, true),
});

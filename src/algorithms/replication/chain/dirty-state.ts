/** The value of a key after applying all updates on a replica's disk, committed or not. */
import type { Cell } from '../../state-machine/state-machine.ts';
import { createAppliedState } from '../applied-state.ts';
import type { ReplicationConfig } from '../replication.ts';
import type { UpdateLog } from '../update-log.ts';

export function createDirtyState(
  log: UpdateLog,
  config: Pick<ReplicationConfig, 'machine' | 'machineOptions'>,
): (key: string) => Cell | undefined {
  const applied = createAppliedState(config);
  return (key) => {
    const { index, term } = applied.position;
    if (log.termAt(index) !== term) applied.restore(log.state.copy);
    while (applied.position.index < log.state.durable) applied.apply(log.at(applied.position.index + 1));
    return applied.read(key);
  };
}

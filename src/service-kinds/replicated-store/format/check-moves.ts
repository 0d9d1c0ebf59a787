/** Finds the moves with the order `remove-first` that stop a voter which the store cannot do without. */
import { failuresTolerated } from '../reconfiguration/next-step.ts';
import { votesByNode } from '../replicated-store.ts';
import type { ReplicatedStoreSpec } from '../store-spec.ts';

type Operation = ReplicatedStoreSpec['operations'][number];

/** It assumes that each operation ends before the next. `needsMajority`: false for a replication scheme, which needs one member. */
export function firstFatalMove(spec: ReplicatedStoreSpec, needsMajority: boolean): Operation | undefined {
  const votesOf = votesByNode(spec) ?? (() => 1);
  let voters = [...spec.voters];
  for (const operation of [...spec.operations].sort((a, b) => a.at - b.at)) {
    if (operation.type === 'replace') voters = [...operation.voters];
    else if (operation.type === 'add-voter') voters = [...new Set([...voters, operation.node])];
    else if (operation.type === 'remove') voters = voters.filter((node) => node !== operation.node);
    if (operation.type !== 'run-on') continue;
    const { nodes, order } = operation;
    const newcomers = nodes.filter((node) => !voters.includes(node));
    for (const leaver of order === 'remove-first' ? voters.filter((node) => !nodes.includes(node)) : []) {
      voters.push(...newcomers.splice(0, nodes.length - voters.length));
      const stays = (node: number): boolean => node !== leaver;
      if (needsMajority ? failuresTolerated(voters, stays, { votesOf }) < 0 : voters.length === 1) return operation;
      voters = voters.filter(stays);
    }
    voters = [...nodes];
  }
  return undefined;
}

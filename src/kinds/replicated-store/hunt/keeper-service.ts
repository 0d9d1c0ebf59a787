/** The Raft store that keeps the configuration of a hunted replication scheme, on the machines after the scheme's. */
import { raft } from '../../../algorithms/consensus/raft/raft.ts';
import { constantSpec } from '../../../core/distributions/distribution.ts';
import { defaultValues, type ParameterValues } from '../../../core/parameters.ts';
import { timeoutOf } from '../../../hunt/draw/protocol-timing.ts';
import { KEEPER, type Plan } from '../../../hunt/plan.ts';
import { defaultService } from '../../../scenario/print/default-values.ts';
import { storeKind } from '../kind.ts';
import type { ReplicatedStoreSpec } from '../store-spec.ts';

/** Empty if the plan has no keeper. `options`: the scheme's. A failover of the keeper takes about as long as one of the scheme. */
export function keeperServices({ keepers, voters, spares }: Plan, options: ParameterValues): ReplicatedStoreSpec[] {
  if (keepers === undefined) return [];
  const heartbeatInterval = Math.ceil(timeoutOf(options).min / 4);
  const electionTimeout = { min: 2 * heartbeatInterval, max: 4 * heartbeatInterval };
  return [
    {
      ...defaultService<ReplicatedStoreSpec>(storeKind),
      name: KEEPER,
      consensus: raft.name,
      options: defaultValues(raft.options, { heartbeatInterval, electionTimeout }),
      voters: Array.from({ length: keepers }, (_, replica) => voters + spares + replica),
      requestCost: constantSpec(0),
      messageCost: constantSpec(0),
    },
  ];
}

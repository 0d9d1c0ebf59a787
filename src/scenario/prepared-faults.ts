/** The faults of a scenario with their kinds and targets, as far as those are known before a run. */
import type { DistributionSpec } from '../core/distributions/distribution.ts';
import type { FaultSpec } from '../engine/faults/fault.ts';
import { type PreparedFault, prepareFault } from '../engine/faults/prepare-fault.ts';
import type { Surroundings } from '../engine/faults/resolve-target.ts';
import { nodesOf } from '../engine/service-runtime/registry.ts';
import type { Scenario } from './scenario.ts';

export const statedLength = ({ schedule, length }: FaultSpec): DistributionSpec | undefined =>
  schedule.type === 'mtbf' ? schedule.repair : length;

/** Whether only a repair rule, a supervisor or a `heal` ends it. */
export const isOpenEnded = ({ spec, kind }: PreparedFault): boolean =>
  kind.lasting && statedLength(spec) === undefined && kind.naturalLength === undefined;

/** The first node of a service stands in for its leader. */
export const surroundingsOf = ({ topology, services }: Scenario): Surroundings => ({
  topology,
  services: services.map((spec) => {
    const nodes = nodesOf(spec);
    return { name: spec.name, replicas: () => nodes, leader: () => nodes[0] };
  }),
});

export const preparedFaults = (scenario: Scenario): PreparedFault[] =>
  scenario.faults.map((spec) => prepareFault(spec, surroundingsOf(scenario)));

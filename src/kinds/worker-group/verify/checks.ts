/** Describes the worker groups of a scenario to the invariants and to the liveness check. */

import { electionRecipes } from '../../../algorithms/election/registry.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { CheckContext, KindChecks } from '../../../simulation/simulated-kind.ts';
import type { CheckedElection } from '../../../verify/checked-service.ts';
import { isWorkerGroup } from '../worker-group.ts';
import { electionLivenessProblems } from './election-liveness.ts';

export function workerGroupChecks({ scenario, built }: CheckContext): KindChecks {
  const elections = checkedElections(scenario);
  if (scenario.verify.oneLeader !== true) return { elections };
  const problems = (): readonly string[] => {
    const simulation = built();
    return simulation === undefined ? [] : electionLivenessProblems(simulation);
  };
  return { elections, liveness: { problems } };
}

const checkedElections = ({ services, topology }: Scenario): CheckedElection[] =>
  services.filter(isWorkerGroup).flatMap(({ name, nodes, election, options }) => {
    const guarantees = electionRecipes.get(election)?.guarantees?.(options);
    const drift = Math.max(...topology.nodes.map(({ machine }) => machine.clock.drift)) / 1e6;
    return guarantees === undefined ? [] : { name, nodes, drift, ...guarantees };
  });

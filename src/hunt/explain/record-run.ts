/** Runs a plan once more with everything observed. */

import { consensusProtocols } from '../../algorithms/consensus/registry.ts';
import { describeVersionedRecords } from '../../algorithms/consensus/versions/describe-versioned-records.ts';
import type { Observation, ObservationKind } from '../../kernel/observation.ts';
import { isElection } from '../hunted-algorithm.ts';
import { type Plan, WORKERS } from '../plan.ts';
import { planToScenario } from '../plan-to-scenario.ts';
import { type RunPlanOptions, runPlan } from '../run-plan.ts';
import type { RecordedRun } from './recorded-run.ts';

const OBSERVED: readonly ObservationKind[] = [
  ...(['node', 'fault', 'disk', 'protocol', 'log', 'grounds', 'apply', 'operation', 'message'] as const),
  ...(['upgrade', 'suspicion', 'storage-write', 'range'] as const),
];

/** Of the store that keeps the lock of workers, which have the first machines. */
const isAmongReplicas = (observation: Observation, { voters: workers }: Plan): boolean =>
  observation.kind === 'message' && observation.fromNode >= workers && observation.toNode >= workers;

/** undefined if the run breaks nothing. */
export function recordRun(plan: Plan, options: Pick<RunPlanOptions, 'counts'> = {}): RecordedRun | undefined {
  const observations: Observation[] = [];
  const { violations } = runPlan(plan, {
    ...options,
    watch(trace) {
      for (const kind of OBSERVED) trace.subscribe(kind, (observation) => observations.push(observation));
    },
  });
  const [violation] = violations;
  if (violation === undefined) return undefined;
  const protocol = consensusProtocols.get(plan.protocol);
  return {
    machines: planToScenario(plan).topology.nodes.map(({ name }) => name.split('@')[0]),
    epoch: protocol?.logs === 'slots' ? 'ballot' : 'term',
    describeRecord: describeVersionedRecords(protocol, consensusProtocols),
    ...(isElection(plan.protocol)
      ? { workers: WORKERS, observations: observations.filter((each) => !isAmongReplicas(each, plan)) }
      : { observations }),
    violation,
  };
}

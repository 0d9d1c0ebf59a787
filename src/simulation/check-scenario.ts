/** Holds a run of a scenario against what its `verify` asks for. To be called before the simulation boots. */

import type { ProcessId } from '../algorithms/environment.ts';
import { replicationSchemes } from '../algorithms/replication/registry.ts';
import type { Micros } from '../core/time.ts';
import type { Observation } from '../kernel/observation.ts';
import type { Trace } from '../kernel/trace.ts';
import { membershipLivenessProblems } from '../kinds/membership/verify/membership-liveness.ts';
import type { ReplicatedStore } from '../kinds/replicated-store/replicated-store.ts';
import { isStore } from '../kinds/replicated-store/store-spec.ts';
import { checkedDetectors, checkedElections, checkedStores } from '../kinds/replicated-store/verify/checks.ts';
import { watchIdleness } from '../kinds/replicated-store/verify/idle-liveness.ts';
import { responseTimeBound } from '../kinds/replicated-store/verify/response-time-bound.ts';
import { isShardedStore } from '../kinds/sharded-store/sharded-spec.ts';
import { rangeLivenessProblems } from '../kinds/sharded-store/verify/range-liveness.ts';
import { electionLivenessProblems } from '../kinds/worker-group/verify/election-liveness.ts';
import type { HistoryVerdict, Violation } from '../measure/result.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { mayLoseDisks } from '../services/lost-data.ts';
import type { Services } from '../services/service.ts';
import { checkRun, type RunCheck } from '../verify/check-run.ts';
import { watchCalm } from '../verify/watch-calm.ts';
import type { Simulation } from './build-simulation.ts';
import { poolsOf, storesOf } from './groups.ts';
import { accessInvariants } from './write-permissions.ts';

export interface ScenarioCheckOptions {
  /** Once it is built: liveness asks what each replica has, and was doing, and the books of pools are read. */
  readonly simulation: () => Simulation | undefined;
  /** See `checkRun`. */
  readonly historySteps?: number;
  /** Called at each violation, as soon as it is known. */
  readonly onViolation?: (violation: Violation) => void;
}

export function checkScenario(scenario: Scenario, seed: number, trace: Trace, options: ScenarioCheckOptions): RunCheck {
  const nodes = scenario.topology.nodes.map(({ name }) => name);
  const services = (): Services => options.simulation()?.services ?? new Map();
  const stores = (): readonly ReplicatedStore[] => storesOf(services());
  const stored = scenario.services.every(isStore);
  const isSteady = scenario.verify.steadyLeader === true ? watchCalm(trace) : undefined;
  const check = checkRun(trace, {
    seed,
    nodes,
    verify: scenario.verify,
    services: checkedStores(scenario, options.simulation),
    detectors: checkedDetectors(scenario, options.simulation),
    elections: checkedElections(scenario),
    linearizable: scenario.services.filter(isShardedStore).map(({ name }) => name),
    replicas: {
      describe: () => stores().flatMap((store) => describeReplicas(store, nodes)),
      behind: (service, index) =>
        stores()
          .filter(({ name }) => name === service)
          .flatMap((store) => store.behind(requiredIndexOf(store, index)).map((node) => `${service}@${nodes[node]}`)),
      inFlight() {
        const all = stores().map((store) => inFlightIn(store, nodes, scenario.verify.liveness?.after ?? 0));
        return () => all.flatMap((left) => left());
      },
      misjudged() {
        const simulation = options.simulation();
        // What stores are given to recover in is too short for some detectors.
        return simulation === undefined || storesOf(simulation.services).length > 0
          ? []
          : membershipLivenessProblems(simulation);
      },
      misled() {
        const simulation = options.simulation();
        return simulation !== undefined && scenario.verify.oneLeader === true
          ? electionLivenessProblems(simulation)
          : [];
      },
      stuck(quiet) {
        const simulation = options.simulation();
        return simulation === undefined ? [] : rangeLivenessProblems(simulation, quiet);
      },
      disputed: (quiet) =>
        stores().flatMap(({ name, disputed }) => {
          const found = disputed(quiet);
          if (found === undefined) return [];
          const [a, b] = found.between.map((node) => `${name}@${nodes[node]}`);
          return [`${a} and ${b} are connected but have different values of ${found.key}`];
        }),
      ...watchIdleness(scenario, trace, options.simulation),
    },
    // Beside pools nothing is known of queues, and records of all their calls would slow them down.
    // Nor does the bound know the time of handshakes, of compression and of access checks.
    pace:
      stored && !scenario.compression && !scenario.security
        ? responseTimeBound(options.simulation, isSteady)
        : undefined,
    flows: () => poolsOf(services()).flatMap((pool) => pool.flows()),
    further: accessInvariants(scenario, options.simulation),
    isUnchecked:
      scenario.backups && mayLoseDisks(scenario)
        ? (observation) => beginsAgain(options.simulation(), observation)
        : undefined,
    historySteps: options.historySteps,
    onViolation: options.onViolation,
  });
  return withVerdicts(check, services, options);
}

/** Whether the observation is of a store that has lost its data, and whose log and history begin again from a backup. */
function beginsAgain(simulation: Simulation | undefined, observation: Observation): boolean {
  if (simulation?.gated === undefined) return false;
  const { gated, cluster } = simulation;
  const isOf = (service = ''): boolean => gated.beginsAgain(service.split('/')[0]);
  if (observation.kind === 'message')
    return isOf(cluster.serviceOf(observation.from)) || isOf(cluster.serviceOf(observation.to));
  return 'service' in observation && isOf(observation.service);
}

/** Adds the verdicts of the services that check their own runs. */
function withVerdicts(check: RunCheck, services: () => Services, options: ScenarioCheckOptions): RunCheck {
  const histories: HistoryVerdict[] = [];
  return {
    ...check,
    histories,
    finish(end) {
      const violations = check.finish(end);
      const verdicts = [...services().values()].flatMap((service) => service.verdict?.(options) ?? []);
      histories.push(...check.histories, ...verdicts.flatMap(({ history }) => history ?? []));
      return [...verdicts.flatMap((verdict) => verdict.violations), ...violations].sort(
        (a, b) => a.atSeconds - b.atSeconds,
      );
    },
  };
}

/** See `ReplicaView.inFlight`. Admin operations count if they were due by `dueBy`. */
function inFlightIn(store: ReplicatedStore, nodes: readonly string[], dueBy: Micros): () => string[] {
  const taken = new Set(store.unanswered().map(({ request }) => request));
  return () => {
    const calls = store
      .unanswered()
      .filter(({ request }) => taken.has(request))
      .map(
        ({ node, request: { command } }) =>
          `${store.name}@${nodes[node]} has never answered a ${command.op} of ${command.key} that it had accepted`,
      );
    const change = store.outstanding(dueBy);
    return [
      ...new Set(calls),
      ...(change === undefined ? [] : [`${store.name} has not carried out the admin operation ${change.type}`]),
    ];
  };
}

/**
 * A store that does not guarantee durability may lose acknowledged writes. Only the remaining ones are required then.
 */
function requiredIndexOf(store: ReplicatedStore, acknowledged: number): number {
  const { consensus, options } = store.spec;
  if (replicationSchemes.get(consensus)?.guarantees(options).durable !== false) return acknowledged;
  return Math.min(acknowledged, furthestOf(store));
}

const furthestOf = (store: ReplicatedStore): number =>
  Math.max(...store.replicas().map((node) => store.status(node)?.commitIndex ?? 0));

function describeReplicas(store: ReplicatedStore, nodes: readonly string[]): string[] {
  const furthest = furthestOf(store);
  const nameOf = (process: ProcessId): string =>
    nodes[store.replicas()[store.processes.indexOf(process)]] ?? `process ${process}`;
  return store.replicas().map((node) => {
    const name = `${store.name}@${nodes[node]}`;
    const status = store.status(node);
    if (status === undefined) return `${name} does not run`;
    const { role, term, leader, lastIndex, commitIndex } = status;
    const follows = leader === undefined ? 'knows no leader' : `its leader is ${nameOf(leader)}`;
    const log = `log up to ${lastIndex}, committed up to ${commitIndex}`;
    // One that lacks entries need not know it.
    const next = commitIndex < furthest ? `index ${commitIndex + 1}` : 'nothing';
    const waits = `waits for ${store.awaiting(node, nameOf) ?? next}`;
    return `${name} is ${role} in term ${term}, ${role === 'leader' ? log : `${follows}, ${log}`}; ${waits}`;
  });
}

/** Builds a simulation with everything that drives, checks and measures it. No event is delivered yet. */

import type { RunObserver } from '../../engine/measure/observe-run.ts';
import type { OverviewOptions } from '../../engine/measure/overview/watch-overview.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { buildSimulation, type Simulation } from '../build-simulation.ts';
import { plannedDisturbances } from '../causes/loss-sources.ts';
import { checkScenario, type ScenarioCheck } from '../check-scenario.ts';
import { type EventLimit, limitEvents } from '../event-limit.ts';
import { watchDisturbances } from '../observe-disturbances.ts';
import { observedServers } from '../observe-servers.ts';
import { observeSimulation } from '../observe-simulation.ts';
import { type RecordWatch, watchRecords, watchValues } from '../records/watch-records.ts';
import { chooseDriver } from './drivers/choose-driver.ts';
import type { TimeDriver } from './drivers/time-driver.ts';
import { type MachineLoadMeter, meterMachineLoad } from './machine-load.ts';
import type { RunOptions } from './run-options.ts';

export interface RunParts {
  readonly simulation: Simulation;
  readonly check: ScenarioCheck;
  readonly limit: EventLimit;
  readonly driver: TimeDriver;
  readonly observer: RunObserver;
  readonly machineLoad: MachineLoadMeter;
  readonly records: RecordWatch | undefined;
}

export function buildRun(scenario: Scenario, seed: number, options: RunOptions): RunParts {
  const { simulation, check } = buildChecked(scenario, seed, (trace, kernel) => {
    options.watch?.(trace, kernel);
    if (options.records !== undefined) watchValues(kernel, options.records);
  });
  const limit = limitEvents(simulation);
  const createDriver = chooseDriver(scenario, options);
  const driver = createDriver(simulation, limit, { ...options, onSlowRun: options.onSlowRun ?? options.onStandstill });
  const observed = {
    timeline: options.timeline ?? false,
    steady: driver.shortcut?.steady,
    overview: overviewOptions(simulation, driver, options),
  };
  const observer = observeSimulation(simulation, observed, options.sample?.focus?.from);
  const machineLoad = meterMachineLoad(simulation, driver.shortcut);
  const records = options.records && watchRecords(simulation, options.records);
  return { simulation, check, limit, driver, observer, machineLoad, records };
}

/** The invariants subscribe before the boot, because the state that replicas report during it counts. */
export function buildChecked(
  scenario: Scenario,
  seed: number,
  watch: RunOptions['watch'],
): { readonly simulation: Simulation; readonly check: ScenarioCheck } {
  let simulation: Simulation | undefined;
  let check!: ScenarioCheck;
  simulation = buildSimulation(scenario, seed, (trace, kernel) => {
    watch?.(trace, kernel);
    check = checkScenario(scenario, seed, trace, { simulation: () => simulation });
  });
  return { simulation, check };
}

/** Undefined for a sample whose overview is not kept. */
function overviewOptions(
  simulation: Simulation,
  { shortcut }: TimeDriver,
  { overview: isKept, lossTimes, sample }: RunOptions,
): OverviewOptions | undefined {
  if (!isKept && sample !== undefined) return undefined;
  const { scenario, cluster } = simulation;
  return {
    services: observedServers(simulation, {
      total: () => shortcut?.saved() ?? 0,
      skippedUse: (node) => shortcut?.skippedUse?.(node),
      surplus: (service) => shortcut?.surplus?.(service) ?? 0,
    }),
    processState: cluster.processState,
    hasSkips: shortcut?.steady !== undefined,
    // A sample that is drawn must repeat the one that was counted, which had no looks at these times.
    plannedTimes: (sample === undefined || sample.isPicture ? plannedDisturbances(scenario) : []).flatMap(
      ({ start, end }) => [start, end],
    ),
    regionOf: (node) => scenario.topology.nodes[node].region,
    timeoutOf: (client) => scenario.clients.find(({ name }) => name === client)?.timeout ?? Infinity,
    kept: isKept ? watchDisturbances(simulation, sample !== undefined) : undefined,
    keepsLossTimes: lossTimes,
    incidentsFrom: sample?.focus?.from,
  };
}

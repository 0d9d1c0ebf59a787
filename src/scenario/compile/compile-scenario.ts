/**
 * Compiles a decoded draft into a scenario: resolves names, fills in defaults and checks sizes. It continues after
 * errors, to report them all.
 */

import { DAY } from '../../core/time.ts';
import { formatCount } from '../../core/units/format-quantity.ts';
import type { FaultSpec } from '../../engine/faults/fault.ts';
import { detectionFamily } from '../../engine/measure/detection/detection-metrics.ts';
import { endpointFamily } from '../../engine/measure/endpoint-metrics.ts';
import { namesOf } from '../../engine/measure/metric-family.ts';
import { regionFamily } from '../../engine/measure/region-metrics.ts';
import { trafficFamily } from '../../engine/measure/traffic-metrics.ts';
import { CONTROL_PLANE } from '../../engine/service-runtime/control-plane/install-control-plane.ts';
import type { ControlPlaneSpec } from '../../engine/service-runtime/control-plane/platform.ts';
import { plannedChanges } from '../../engine/service-runtime/planned-changes.ts';
import { auxiliaryMachineOf, isMovable, kindOf } from '../../engine/service-runtime/registry.ts';
import { repairActions } from '../../engine/service-runtime/repair/actions.ts';
import type { ServiceSpec } from '../../engine/service-runtime/service.ts';
import { endpointsOfClient } from '../../engine/workload/client.ts';
import type { JobClassSpec } from '../../engine/workload/job-class.ts';
import type { CompareSpec } from '../compare-spec.ts';
import { COST_LIMIT, EVENTS_OF_HOURS, estimateCost, PEAK_ARRIVALS_LIMIT } from '../cost-estimate.ts';
import { usesFastForward, whyAllIsSimulated } from '../fast-forward-eligibility.ts';
import { recordingsOf } from '../files/read-arrivals.ts';
import type { ScenarioSource } from '../files/scenario-source.ts';
import { compileAssumed } from '../format/assumptions.ts';
import { compileObjective } from '../format/objective.ts';
import type { ScenarioDraft } from '../format/scenario-shape.ts';
import { learningWarnings } from '../memory/learning-warnings.ts';
import { whyNoFastForward } from '../memory/shortcuts.ts';
import { messages } from '../messages.ts';
import type { Reporter } from '../problems/reporter.ts';
import type { Scenario } from '../scenario.ts';
import { formatOf } from '../service-formats.ts';
import { userRegions } from '../user-regions.ts';
import type { Vocabulary } from '../vocabulary.ts';
import { nodeAt } from '../yaml/paths.ts';
import { entryOf, type TreeNode } from '../yaml/tree.ts';
import { checkLoad } from './check-load.ts';
import { compileAlerts, monitoringFor } from './compile-alerts.ts';
import { compileChannels } from './compile-channels.ts';
import { compileClients } from './compile-clients.ts';
import { type CompareContext, compileCompare } from './compile-compare.ts';
import { compileExpectations } from './compile-expectations.ts';
import { compileFaults, type PlacedFault } from './compile-faults.ts';
import { compileGated } from './compile-gated.ts';
import { compileJobs } from './compile-jobs.ts';
import { clientMachines, controlPlaneMachine, crashableMachines, machineOfClient } from './compile-machines.ts';
import { compileMaintenance } from './compile-maintenance.ts';
import { compileRareEvents } from './compile-rare-events.ts';
import { compileRepair } from './compile-repair.ts';
import { compileServices } from './compile-services.ts';
import { type CompiledTopology, compileTopology, NODES_MAX } from './compile-topology.ts';
import { compileVerify } from './compile-verify.ts';
import { cpuUsers } from './fault-effects.ts';
import { warnOfIneffectiveSettings } from './ineffective-settings.ts';
import { knownMetrics, type MeasuredClient, type MeasuredService, type MetricUnit } from './known-metrics.ts';
import { checkMessageKinds } from './message-kinds.ts';
import { peakOf } from './peak-rate.ts';
import { policyMetricNames } from './policy-metrics.ts';
import { rareEventMessages } from './rare-event-messages.ts';

/** Limits the work of walking over all nodes, which a malicious file could request many times. */
const NODE_WALKS_MAX = 5e7;
const OPERATIONS = ['read', 'write', 'cas', 'append', 'delete'] as const;

export interface CompileContext {
  readonly source: ScenarioSource;
  readonly vocabulary: Vocabulary;
  readonly reporter: Reporter;
  readonly force: boolean;
  /** Reads the scenario with another value in it; undefined within a variant, which is not compared. */
  readonly tryVariant?: CompareContext['tryVariant'];
}

export interface CompiledScenario {
  /** Undefined unless everything it needs is there. */
  readonly scenario: Scenario | undefined;
  /** The metrics that the scenario's results will have. */
  readonly metrics: ReadonlyMap<string, MetricUnit>;
}

/** Where to report that there are too many nodes. */
const sizeInFile = ({ topology, services }: ScenarioDraft): TreeNode | undefined =>
  topology?.node ?? services?.[0]?.node;

/** Refuses products of sizes that would take minutes to check, before anything is multiplied out. */
const withinReach = (draft: ScenarioDraft, topology: CompiledTopology, reporter: Reporter): boolean => {
  const { places } = topology;
  const operations = (draft.services ?? []).reduce(
    (sum, { value }) => sum + ((value && formatOf(value).nodeSelections?.(value)) ?? 0),
    0,
  );
  const walkers = (draft.services?.length ?? 0) + operations + (draft.faults?.length ?? 0);
  const machines = (draft.clients?.length ?? 0) * places.zones.length;
  if (walkers * places.nodes.length <= NODE_WALKS_MAX && machines <= NODES_MAX) return true;
  const node = sizeInFile(draft);
  if (node !== undefined) reporter.report(node.key ?? node, messages.tooManyCombinations());
  return false;
};

/** What each client does, as far as the file says; a client that did not decode may do anything. */
const measuredClients = (
  draft: ScenarioDraft,
  compiled: Scenario['clients'],
  services: ReadonlyMap<string, ServiceSpec | null>,
): MeasuredClient[] => {
  const specs = new Map(compiled.map((client) => [client.name, client]));
  return (draft.clients ?? []).map(({ name }) => {
    const spec = specs.get(name);
    const service = (spec && services.get(spec.target)) ?? undefined;
    const callable = service && kindOf(service).callable;
    const makesPlainCalls = spec && service && callable?.makesPlainCalls?.(service, spec);
    if (callable !== undefined && (!callable.keyed || makesPlainCalls))
      return { name, operations: endpointsOfClient(spec) ?? ['call'] };
    const operations = OPERATIONS.filter((operation) => spec === undefined || (spec.mix[operation] ?? 0) > 0);
    return {
      name,
      operations: service === undefined || callable?.makesPlainCalls ? [...operations, 'call'] : operations,
    };
  });
};

const endpointMetrics = (client: Scenario['clients'][number]): string[] =>
  (endpointsOfClient(client) ?? []).flatMap((endpoint) => namesOf(endpointFamily, `${client.name}.${endpoint}`));

const trafficMetrics = (service: ServiceSpec): string[] =>
  kindOf(service).callable ? namesOf(trafficFamily, service.name) : [];

const regionMetrics = (system: Parameters<typeof userRegions>[0]): string[] =>
  [...userRegions(system).values()]
    .flatMap((byZone) => [...byZone.values()])
    .flatMap((region) => namesOf(regionFamily, region));

/** What each service does; one that did not decode may be anything. */
const measuredServices = (
  services: ReadonlyMap<string, ServiceSpec | null>,
  jobs: readonly JobClassSpec[],
  controlPlane: ScenarioDraft['controlPlane'],
): MeasuredService[] => [
  ...[...services].map(([name, spec]) => ({
    name,
    kind: spec?.kind ?? null,
    spec: spec ?? undefined,
    jobs: jobs.filter(({ target }) => target === name),
  })),
  ...(typeof controlPlane === 'object' && controlPlane.detection !== undefined
    ? [{ name: CONTROL_PLANE, kind: CONTROL_PLANE, metrics: detectionFamily, jobs: [] }]
    : []),
];

/** Names that faults of the file have, those that did not decode included. */
const namesOfFaults = (tree: TreeNode): readonly string[] => {
  const list = tree.type === 'map' ? entryOf(tree, 'faults')?.value : undefined;
  if (list?.type !== 'list') return [];
  return list.items.flatMap((item) => {
    const name = item.type === 'map' ? entryOf(item, 'name')?.value : undefined;
    return name?.type === 'scalar' ? [name.text] : [];
  });
};

const placeFaults = (draft: ScenarioDraft, tree: TreeNode): PlacedFault[] => {
  const list = tree.type === 'map' ? entryOf(tree, 'faults')?.value : undefined;
  const items = list?.type === 'list' ? list.items : [];
  const positions = new Map(items.map((item, index) => [item, index + 1]));
  return (draft.faults ?? []).map(({ value, node }) => ({ draft: value, position: positions.get(node) ?? 0 }));
};

/** Returns false after refusing a rate at which not even the peak can be simulated. */
const checkPeaks = (
  { clients, jobs = [], duration, warmup }: Scenario,
  tree: TreeNode,
  reporter: Reporter,
): boolean => {
  const sources = [
    ...clients.flatMap((client) => (client.kind === 'open' ? { section: 'clients', source: client } : [])),
    ...jobs.map((source) => ({ section: 'jobs', source })),
  ];
  const refused = sources.filter(({ section, source: { name, arrivals } }) => {
    const { rate, count } = peakOf(arrivals, duration + warmup);
    if (count < PEAK_ARRIVALS_LIMIT) return false;
    const node = nodeAt(tree, [section, name, 'arrivals']) ?? tree;
    reporter.report(node.key ?? node, messages.absurdRate(`${section}.${name}`, Number(rate.toPrecision(3))));
    return true;
  });
  return refused.length === 0;
};

const checkCost = (scenario: Scenario, draft: ScenarioDraft, reporter: Reporter) => {
  const { events, expectedEvents, bytesAtStart, bytes, text } = estimateCost(scenario);
  const tooLong = events > COST_LIMIT.events;
  // What a fast-forward costs cannot be told from the file. A run measures it (`simulation/work-forecast.ts`).
  if (!tooLong && expectedEvents > EVENTS_OF_HOURS && !usesFastForward(scenario) && draft.duration !== undefined) {
    const { node } = draft.duration;
    reporter.warn(node.key ?? node, messages.takesHours(expectedEvents, whyAllIsSimulated(scenario)));
  }
  const slow = scenario.services.map((spec) => kindOf(spec).fastForward?.longSamples?.(spec)).find(Boolean);
  if (slow !== undefined && usesFastForward(scenario) && draft.duration !== undefined) {
    const { node } = draft.duration;
    reporter.warn(node.key ?? node, messages.longSamples(slow, (events * DAY) / (scenario.runs * scenario.duration)));
  }
  const obstacle = scenario.fastForward === 'always' ? whyNoFastForward(scenario) : undefined;
  if (obstacle !== undefined && draft.fastForward !== undefined) {
    const { node } = draft.fastForward;
    reporter.warn(node.key ?? node, messages.noFastForward(obstacle));
  }
  if (!tooLong && bytesAtStart <= COST_LIMIT.bytesAtStart && bytes <= COST_LIMIT.bytes) return;
  const blamed = tooLong ? draft.duration?.node : sizeInFile(draft);
  if (blamed !== undefined) reporter.report(blamed.key ?? blamed, messages.tooCostly(text));
};

function checkWarmup(scenario: Scenario, node: TreeNode, reporter: Reporter): void {
  if (reporter.problems.length > 0) return;
  for (const warning of learningWarnings(scenario)) reporter.warn(node.key ?? node, warning);
}

/** Rare-event sampling needs identical cycles, which repair rules, maintenance and a moving store would disturb. */
function checkRareEventConflicts(
  { rareEvents, repair }: ScenarioDraft,
  services: Scenario['services'],
  hasMaintenance: boolean,
  reporter: Reporter,
): void {
  if (rareEvents === undefined) return;
  const key = rareEvents.node.key ?? rareEvents.node;
  if (repair !== undefined) reporter.report(key, rareEventMessages.rareEventsRepaired());
  if (hasMaintenance) reporter.warn(key, rareEventMessages.rareEventsUnplanned());
  const moves = services.some((service) => (kindOf(service).plannedChanges?.(service)['run-on'] ?? 0) > 0);
  if (moves) reporter.report(key, rareEventMessages.rareEventsOnTheMove());
}

const NOTHING: CompiledScenario = { scenario: undefined, metrics: new Map() };

/**
 * Decides whether the control plane must be simulated. It costs a message from every machine every few seconds, and has no effect if no
 * machine can become unresponsive. Returns undefined if the control plane is off or has nothing to do. `repaired` means that repair rules ask
 * it which machines have failed, whatever runs on them.
 */
const compileControlPlane = (
  written: ControlPlaneSpec | 'off' | undefined,
  services: readonly ServiceSpec[],
  repaired: boolean,
): ControlPlaneSpec | undefined => (written === 'off' || !(repaired || services.some(isMovable)) ? undefined : written);

const canSilence = (faults: readonly FaultSpec[], { faults: kinds }: Vocabulary): boolean =>
  faults.some(
    ({ kind, targets }) =>
      kinds.get(kind)?.audible !== true || targets.some((target) => target.split(/[\s,]+/).includes(CONTROL_PLANE)),
  );

/** The name of a file without its folder and extension. Standard input and an object of the library have no such name. */
const titleOf = ({ name }: CompileContext['source']): string =>
  /([^/\\]+)\.(?:ya?ml|json)$/i.exec(name)?.[1] ?? 'Scenario';

/** Problems with one part do not keep the others from being checked. */
export const compileScenario = (
  draft: ScenarioDraft | undefined,
  tree: TreeNode,
  { source, vocabulary, reporter, force, tryVariant }: CompileContext,
): CompiledScenario => {
  if (draft === undefined) return NOTHING;
  const { name = titleOf(source), duration, warmup, runs, seed } = draft;
  const runPeriod = { end: duration?.value ?? Number.POSITIVE_INFINITY };
  const topology = compileTopology(draft, tree, reporter);
  if (topology !== undefined && !withinReach(draft, topology, reporter)) return NOTHING;
  const places = topology?.places;
  const serviceNames = (draft.services ?? []).map((service) => service.name);
  const servicesKey = tree.type === 'map' ? entryOf(tree, 'services')?.key : undefined;
  if (draft.services?.length === 0 && servicesKey !== undefined) reporter.report(servicesKey, messages.noServices());
  const services =
    places &&
    compileServices(draft.services ?? [], { places, runPeriod, vocabulary, reporter, readFile: source.readFile });
  const known = new Map(serviceNames.map((each) => [each, services?.find((spec) => spec.name === each) ?? null]));
  const recorded = { readFile: source.readFile, recordings: recordingsOf(source) };
  const clients =
    places &&
    compileClients(draft.clients ?? [], { places, services: known, runPeriod, vocabulary, reporter, ...recorded });
  const jobs = places && compileJobs(draft.jobs ?? [], { places, services: known, runPeriod, reporter, ...recorded });
  if (places !== undefined && services !== undefined) {
    const keys = new Map((draft.services ?? []).map((service) => [service.name, service.key]));
    checkLoad({ services, clients: clients ?? [], jobs, duration: runPeriod.end }, keys, places, reporter);
  }
  const repaired = draft.repair !== undefined;
  const watched = draft.controlPlane !== 'off' && (repaired || (services ?? []).some(isMovable));
  const targets = places && {
    nodes: watched ? [...places.nodeNames, CONTROL_PLANE] : places.nodeNames,
    clients: (clients ?? []).flatMap(({ name: client, zones }) => zones.map((zone) => machineOfClient(client, zone))),
    zones: places.zones.map((zone) => zone.name),
    racks: places.racks,
    regions: places.regions,
    services: serviceNames,
  };
  const faultContext = {
    names: targets,
    services: services ?? [],
    crashable: crashableMachines(clients ?? [], services ?? []),
    knownNames: namesOfFaults(tree),
    cpuUsers: cpuUsers({ ...draft, services: services ?? [] }),
    runPeriod,
    repaired,
    reporter,
  };
  const repairKey = tree.type === 'map' ? entryOf(tree, 'repair')?.key : undefined;
  if (repaired && draft.controlPlane === 'off' && repairKey !== undefined)
    reporter.report(repairKey, messages.repairWithoutControlPlane());
  const placedFaults = placeFaults(draft, tree);
  const faults = compileFaults(placedFaults, faultContext);
  checkMessageKinds(tree, reporter);
  const clientNames = (draft.clients ?? []).map((client) => client.name);
  const objective = draft.objective && compileObjective(draft.objective, clients ?? [], clientNames, reporter);
  const monitoring = compileAlerts(
    draft.alerts,
    monitoringFor(draft.monitoring, tree, objective),
    serviceNames,
    reporter,
  );
  const alerts = monitoring?.alerts.map((alert) => alert.name) ?? [];
  const repair = compileRepair(draft.repair, { services: services ?? [], serviceNames, alerts, reporter });
  const maintenance =
    places && compileMaintenance(draft.maintenance, services ?? [], { places, runPeriod, vocabulary, reporter });
  const gated = places && compileGated(draft, faults, { services: known, places, runPeriod, reporter });
  const channels =
    places &&
    compileChannels(draft, faults, { services: known, clients: clients ?? [], clientNames, runPeriod, reporter });
  const controlPlane = compileControlPlane(draft.controlPlane, services ?? [], repair !== undefined);
  const metrics = knownMetrics(
    measuredClients(draft, clients ?? [], known),
    measuredServices(known, jobs ?? [], draft.controlPlane),
    alerts,
    // Even if it is set to none, because a comparison needs the same metrics from every variant.
    repairKey === undefined ? [] : [...repairActions.keys()],
    plannedChanges(services ?? [], maintenance),
    vocabulary,
    tree.type === 'map' && entryOf(tree, 'objective') !== undefined,
    [
      ...(gated?.metrics ?? []),
      ...(draft.countMessages ? (services ?? []).flatMap(trafficMetrics) : []),
      ...(channels?.metrics ?? []),
      ...(clients ?? []).flatMap(endpointMetrics),
      ...policyMetricNames({
        ...gated?.parts,
        services: services ?? [],
        clients: clients ?? [],
        monitoring,
        repair,
        controlPlane,
      }),
      ...regionMetrics({ services: services ?? [], clients: clients ?? [], topology: places ?? { nodes: [] } }),
    ],
  );
  const compare = (scenario: Scenario | undefined): CompareSpec | undefined =>
    tryVariant &&
    compileCompare(draft.compare, { tree, scenario, metrics, tryVariant, force, reporter, readFile: source.readFile });
  const hasProbe = (draft.clients ?? []).some(
    ({ name, node }) =>
      clients?.some((client) => client.name === name && client.kind === 'probe') ||
      (node.type === 'map' && node.entries.some(({ value }) => value.type === 'scalar' && value.text === 'probe')),
  );
  const expect = compileExpectations(draft.expect ?? [], metrics, {
    reporter,
    hasProbe,
    isVariant: tryVariant === undefined,
  });
  checkRareEventConflicts(draft, services ?? [], maintenance !== undefined, reporter);
  const rareEvents = compileRareEvents(draft.rareEvents, clients, services ?? [], placedFaults, faults, reporter);
  const isStored = services?.some((service) => kindOf(service).isStore) !== false;
  const verify = compileVerify(draft.verify, clients, isStored, runPeriod, reporter);
  if (runs !== undefined && seed !== undefined && !Number.isSafeInteger(seed + runs.value)) {
    reporter.report(runs.node, messages.tooLarge(formatCount(seed), `seeds up to ${Number.MAX_SAFE_INTEGER}`));
  }
  if (
    duration === undefined ||
    warmup === undefined ||
    runs === undefined ||
    seed === undefined ||
    topology === undefined ||
    places === undefined ||
    services === undefined ||
    clients === undefined ||
    jobs === undefined
  ) {
    compare(undefined);
    return { scenario: undefined, metrics };
  }
  const machines = [
    ...places.nodes,
    ...clientMachines(
      [...clients, ...(gated?.repositories ?? [])],
      // A file that is wrong may name no machine.
      services.flatMap((service) => auxiliaryMachineOf(service) ?? []).filter(({ nodes }) => nodes.length > 0),
      places,
      faultContext.crashable,
    ),
  ];
  // A detector may be wrong without any fault, and a machine that is switched off undrained looks crashed.
  const isUndrained = maintenance?.some(({ order }) => order === 'as-listed') === true;
  const isNeeded =
    repair !== undefined || isUndrained || controlPlane?.detection !== undefined || canSilence(faults, vocabulary);
  if (controlPlane !== undefined && isNeeded) machines.push(controlPlaneMachine(machines.length, places));
  const streamTimeout = draft.topology?.value.streamTimeout;
  const assumed = compileAssumed(tree, reporter);
  const scenario: Scenario = {
    name,
    description: draft.description ?? '',
    sha256: source.sha256 ?? '',
    duration: duration.value,
    warmup,
    runs: runs.value,
    seed,
    ...(draft.fastForward === undefined || draft.fastForward.value === 'auto'
      ? {}
      : { fastForward: draft.fastForward.value }),
    ...(draft.countMessages && { countMessages: true }),
    ...(draft.skipIdle === false ? { skipIdle: false } : {}),
    topology: {
      nodes: machines,
      ...(topology.racks === undefined ? {} : { racks: topology.racks }),
      links: topology.links,
      ...(streamTimeout !== undefined && { streamTimeout }),
    },
    services,
    clients,
    ...(jobs.length === 0 ? {} : { jobs }),
    ...(controlPlane === undefined ? {} : { controlPlane }),
    faults,
    ...(monitoring === undefined ? {} : { monitoring }),
    ...(repair === undefined ? {} : { repair }),
    ...(maintenance === undefined ? {} : { maintenance }),
    ...gated?.parts,
    ...channels?.parts,
    ...(objective === undefined ? {} : { objective }),
    ...(assumed.length > 0 && { assumed }),
    ...(draft.leftOut?.length ? { leftOut: draft.leftOut } : {}),
    expect,
    verify,
    ...(rareEvents === undefined ? {} : { rareEvents }),
  };
  if (!force && checkPeaks(scenario, tree, reporter)) checkCost(scenario, draft, reporter);
  checkWarmup(scenario, nodeAt(tree, ['warmup']) ?? duration.node, reporter);
  const compared = compare(scenario);
  // A setting without effect in the base scenario may matter in a variant.
  if (compared === undefined) warnOfIneffectiveSettings(scenario, tree, reporter);
  return { scenario: compared === undefined ? scenario : { ...scenario, compare: compared }, metrics };
};

/** The whole file. */

import { serviceKinds } from '../../engine/service-runtime/registry.ts';
import { byKind, optionalPart } from '../decode/alternatives.ts';
import { listOf, listOfParts, mapOf } from '../decode/collections.ts';
import { quantity } from '../decode/quantity.ts';
import { optional, partialRecord, required, withDefault } from '../decode/record.ts';
import { choice, text, trueOrFalse } from '../decode/scalars.ts';
import { asCondition, declaring, knownAs, titled } from '../decode/setting.ts';
import type { Shape } from '../decode/shape.ts';
import { type Decoded, located } from '../decode/shape.ts';
import { DEFAULTS } from '../defaults.ts';
import { withProductKeys } from '../products/product-keys.ts';
import type { ServiceDraft } from '../service-format.ts';
import { serviceFormats, writtenKinds } from '../service-formats.ts';
import type { Vocabulary } from '../vocabulary.ts';
import { nodeAt } from '../yaml/paths.ts';
import { alertsShape, monitoringShape } from './alerts-shape.ts';
import { assumptionFields } from './assumptions.ts';
import { backupsShape } from './backups.ts';
import { clientShape } from './client-shape.ts';
import { compareShape } from './compare-shape.ts';
import { compressionShape } from './compression.ts';
import { configChangesShape } from './config-changes.ts';
import { controlPlaneShape } from './control-plane-shape.ts';
import { extendsFields } from './extends.ts';
import { faultShape } from './fault-shape.ts';
import { jobShape } from './job-shape.ts';
import { lessonShape } from './lesson.ts';
import { maintenanceShape } from './maintenance-shape.ts';
import { objectiveShape } from './objective.ts';
import { rareEventsShape } from './rare-events-shape.ts';
import { repairShape } from './repair-shape.ts';
import { securityShape } from './security/security.ts';
import { topologyForHints, topologyShape } from './topology-shape.ts';
import { verifyShape } from './verify-shape.ts';

/** Their results are held in memory together. */
export const RUNS_MAX = 1_000_000;

/** The kind of a service that has no `kind`: by its keys, or else the first. Keys of callable kinds are the weaker sign. */
const guess = (keys: readonly string[]): string => {
  const formats = [...serviceFormats().values()];
  const matching = formats.filter(({ distinctiveKeys = [] }) => distinctiveKeys.some((key) => keys.includes(key)));
  return (matching.find(({ kind }) => kind.callable === undefined) ?? matching[0] ?? formats[0]).kind.name;
};

const shapeByKind = (vocabulary: Vocabulary): Shape<ServiceDraft> =>
  byKind<ServiceDraft, ServiceDraft['kind']>(
    'kind of service',
    'a service such as {kind: replicated-store, consensus: raft} or {kind: pool, serviceTime: {exponential: 10ms}}',
    Object.fromEntries([...writtenKinds()].map(([name, shape]) => [name, withProductKeys(name, shape(vocabulary))])),
    guess,
    Object.assign({}, ...[...serviceFormats().values()].map((format) => format.knownAs)),
  );

/** `services.<name>`: what the cluster runs. Which keys it has depends on its kind. */
function serviceShape(vocabulary: Vocabulary): Shape<ServiceDraft> {
  const shape = shapeByKind(vocabulary);
  const otherForms = [...serviceFormats().values()].flatMap(({ otherForm }) => otherForm ?? []);
  return {
    ...shape,
    decode(node, reporter) {
      const [decode] = node.type === 'map' ? otherForms.flatMap((form) => form(node, vocabulary) ?? []) : [];
      return decode ? decode(reporter) : shape.decode(node, reporter);
    },
  };
}

const topologyField = <T>(shape: Shape<T>) =>
  knownAs(
    'cluster infrastructure',
    optional(
      titled('', located(shape)),
      'the nodes, their failure domains, hardware and links; not needed if each service creates its own nodes with `instances`',
    ),
    { example: '{nodes: 3}' },
  );

export const scenarioShape = (vocabulary: Vocabulary) =>
  partialRecord('file', 'a mapping with duration, topology, services and clients', {
    name: knownAs(
      'title metadata',
      optional(text('a title'), 'the title of the scenario (default: the name of its file)'),
    ),
    description: optional(text('a text'), 'a description for reports'),
    ...extendsFields,
    duration: knownAs(
      'time runTime length simulationTime until horizon maxDuration',
      required(
        asCondition(located(quantity('duration', { above: 0 }))),
        'the simulated time that is measured, after the warm-up',
      ),
    ),
    warmup: knownAs(
      'rampUp',
      withDefault(
        asCondition(quantity('duration')),
        DEFAULTS.warmup,
        'the simulated time before measuring starts, under the same load',
      ),
    ),
    runs: knownAs(
      'iterations repetitions replications repeat trials',
      withDefault(located(quantity('integer', { min: 1, max: RUNS_MAX })), DEFAULTS.runs, 'independent seeds'),
    ),
    seed: knownAs(
      'randomSeed',
      withDefault(
        quantity('integer', { min: 0 }),
        DEFAULTS.seed,
        'the seed of the first run; further runs count up from it',
      ),
    ),
    fastForward: withDefault(
      located(choice('a fast-forward mode', ['auto', 'always', 'never'])),
      DEFAULTS.fastForward,
      'whether the steady periods of busy services are extrapolated from short simulated samples: always, never or auto. auto does so only in large runs',
    ),
    countMessages: optional(
      trueOrFalse,
      'whether to measure the messages and bytes per operation of each service, as the metrics `traffic.*`. No time is then skipped or extrapolated (default: false)',
    ),
    skipIdle: withDefault(
      trueOrFalse,
      DEFAULTS.skipIdle,
      'whether time in which the cluster is idle is skipped; the fuzzer `fivenines hunt` turns this off in the scenario files that it writes, so that they repeat a failing run exactly',
    ),
    topology: {
      ...topologyField(topologyShape),
      within: (file) => topologyField(topologyForHints(nodeAt(file, ['topology']))),
    },
    services: knownAs(
      'deployments components apps backends upstreams clusters',
      required(
        titled(
          '',
          mapOf('services such as {store: {kind: replicated-store, consensus: raft}}', serviceShape(vocabulary)),
        ),
        'the services that run on the nodes, by name',
      ),
    ),
    clients: knownAs(
      'load workload traffic scenarios users loadGenerators',
      optionalPart(
        asCondition(
          titled('', mapOf('clients such as {web: {target: store, arrivals: {poisson: 200/s}}}', clientShape)),
        ),
        'the clients that call the services, by name',
      ),
    ),
    jobs: optionalPart(
      asCondition(mapOf('jobs such as {reports: {target: batch, arrivals: {poisson: 2/min}, runtime: 30s}}', jobShape)),
      'kinds of jobs that are submitted to batch clusters, by name',
    ),
    controlPlane: knownAs(
      'orchestrator platform',
      withDefault(
        controlPlaneShape(vocabulary),
        DEFAULTS.controlPlane,
        'the orchestrator that detects failed nodes of pools and batch clusters and reschedules their work; with none (or off), a failed server stays in service discovery and is not moved. Its callers never learn of the failure, unless they have health checks or outlier ejection. The manager of a batch cluster then gives a machine up when their connection breaks',
      ),
    ),
    repair: optionalPart(
      repairShape,
      'how faults that have no set duration are repaired: by the preset `people` (an operator is paged), the preset `automatic` (restart, replace, then page), or your own named rules. Without it, such faults last for ever. A fault with a set duration can be cut short by a rule that replaces its node',
    ),
    maintenance: optionalPart(
      maintenanceShape,
      'planned maintenance, by name: nodes are taken out of service one after another',
    ),
    configChanges: optionalPart(
      configChangesShape,
      'changes of configuration, by name: pushed to the running nodes of a service, at once or in stages',
    ),
    backups: optionalPart(backupsShape, 'the backups of stores, by store: their schedule, retention and restore'),
    compression: optionalPart(
      compressionShape,
      'for each service, by name: how the messages that it receives, sends and exchanges between its own nodes are compressed',
    ),
    security: optionalPart(
      titled('', securityShape),
      'TLS and message authentication, certificates, and access control',
    ),
    faults: knownAs(
      'failures chaos events incidents faultInjection experiments',
      optionalPart(
        asCondition(
          listOfParts('a list of faults such as {crash: n1, at: 10s}', located(faultShape(vocabulary.faults))),
        ),
        'the faults to inject, each with its target and timing; see fivenines list faults',
      ),
      { example: '[{crash: each node, mtbf: 1d, repair: 5min}]' },
    ),
    alerts: knownAs(
      'alarms alerting',
      optionalPart(alertsShape, 'alert rules by name, or the name of a preset; see fivenines list alerts'),
    ),
    monitoring: optional(
      monitoringShape,
      'how metrics are collected for alerts, and the availability objective that alerts refer to',
    ),
    objective: knownAs(
      'slo sla',
      optionalPart(
        located(objectiveShape),
        'the service level objective, such as 99.9% within 300ms. Results show its error budget, and alerts on the burn rate use its percentage too, unless monitoring.objective sets another',
      ),
      { example: '99.9%' },
    ),
    expect: knownAs(
      'thresholds assertions assert checks expectations',
      optionalPart(
        listOf(
          'a list of expectations such as availability.time >= 99.99%',
          located(declaring({ holds: 'comparison' }, text('an expectation such as availability.time >= 99.99%'))),
        ),
        'conditions on the resulting metrics, such as availability.time >= 99.9%; one that does not hold gives exit code 1',
      ),
      { example: '[availability.time >= 99.9%]' },
    ),
    rareEvents: optionalPart(
      rareEventsShape,
      'also estimate outages that are too rare to occur in the runs, by importance sampling',
    ),
    compare: knownAs(
      'sweep variants matrix',
      optionalPart(
        located(compareShape),
        'the variants or changes that fivenines compare tries, and the metrics that it ranks them by',
      ),
    ),
    verify: optionalPart(
      verifyShape,
      'further checks of every run, in addition to the invariants that are always checked',
    ),
    ...assumptionFields,
    lesson: optionalPart(
      lessonShape,
      'the steps of a guided lesson, which fivenines play shows; the other commands ignore them',
    ),
  });

export type ScenarioDraft = Decoded<ReturnType<typeof scenarioShape>>;

type ScenarioShape = ReturnType<typeof scenarioShape>;

interface Cached {
  readonly shape: ScenarioShape;
  /** The registry entries when the shape was built. Plug-ins add entries, and tests replace them. */
  readonly entries: readonly unknown[];
}

const cache = new WeakMap<Vocabulary, Cached>();

/** The shape of the whole file for a vocabulary, built once for each. */
export const shapeFor = (vocabulary: Vocabulary): ScenarioShape => {
  const entries = [...Object.values(vocabulary), serviceKinds].flatMap((names: ReadonlyMap<string, unknown>) => [
    ...names.values(),
  ]);
  const known = cache.get(vocabulary);
  if (known?.entries.length === entries.length && known.entries.every((entry, i) => entry === entries[i]))
    return known.shape;
  const shape = scenarioShape(vocabulary);
  cache.set(vocabulary, { shape, entries });
  return shape;
};

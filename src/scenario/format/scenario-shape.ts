/** The whole file. */
import { optionalPart } from '../decode/alternatives.ts';
import { listOf, listOfParts, mapOf } from '../decode/collections.ts';
import { quantity } from '../decode/quantity.ts';
import { optional, partialRecord, required, withDefault } from '../decode/record.ts';
import { text } from '../decode/scalars.ts';
import { type Decoded, located } from '../decode/shape.ts';
import { DEFAULTS } from '../defaults.ts';
import type { Vocabulary } from '../vocabulary.ts';
import { alertsShape, monitoringShape } from './alerts-shape.ts';
import { clientShape } from './client-shape.ts';
import { compareShape } from './compare-shape.ts';
import { controlPlaneShape } from './control-plane-shape.ts';
import { faultShape } from './fault-shape.ts';
import { jobShape } from './job-shape.ts';
import { maintenanceShape } from './maintenance-shape.ts';
import { rareEventsShape } from './rare-events-shape.ts';
import { repairShape } from './repair-shape.ts';
import { serviceShape } from './service-shape.ts';
import { topologyShape } from './topology-shape.ts';
import { verifyShape } from './verify-shape.ts';

/** Their results are held in memory together. */
export const RUNS_MAX = 1_000_000;

export const scenarioShape = (vocabulary: Vocabulary) =>
  partialRecord('file', 'a mapping with name, duration, topology, services and clients', {
    name: required(text('a title'), 'title of the scenario'),
    description: optional(text('a text'), 'what it is about'),
    duration: required(located(quantity('duration', { above: 0 })), 'calendar time measured, after the warm-up'),
    warmup: withDefault(
      quantity('duration'),
      DEFAULTS.warmup,
      'calendar time before that: under load, but not measured',
    ),
    runs: withDefault(located(quantity('integer', { min: 1, max: RUNS_MAX })), DEFAULTS.runs, 'independent seeds'),
    seed: withDefault(quantity('integer', { min: 0 }), DEFAULTS.seed, 'of the first run; the others count up from it'),
    topology: optional(
      located(topologyShape),
      'where machines stand and what they are made of; not needed if the services have `instances`',
    ),
    services: required(
      mapOf('services such as {store: {kind: replicated-store, consensus: raft}}', serviceShape(vocabulary)),
      'what the cluster runs, by name',
    ),
    clients: optional(
      mapOf('clients such as {web: {target: store, arrivals: {poisson: 200/s}}}', clientShape),
      'who calls the services, by name',
    ),
    jobs: optional(
      mapOf('jobs such as {reports: {target: batch, arrivals: {poisson: 2/min}, runtime: 30s}}', jobShape),
      'classes of jobs that are submitted to batch clusters, by name',
    ),
    controlPlane: withDefault(
      controlPlaneShape(vocabulary),
      DEFAULTS.controlPlane,
      'the platform that learns which machines of pools and batch clusters are dead, and replaces what ran there; off: deaths are known at once and nothing is replaced',
    ),
    repair: optionalPart(
      repairShape,
      'who repairs machines whose faults have no end: people, automatic, or rules by name. A fault with an end ends by itself and not before, unless its machine is replaced. Without it, what has no end lasts for ever',
    ),
    maintenance: optionalPart(
      maintenanceShape,
      'planned work on machines, by name: they are taken out of service one after the other',
    ),
    faults: optional(
      listOfParts('a list of faults such as {crash: n1, at: 10s}', located(faultShape(vocabulary.faults))),
      'what breaks',
    ),
    alerts: optionalPart(
      alertsShape,
      'what makes somebody look, by name, or the name of a set of alerts; see fivenines list alerts',
    ),
    monitoring: optional(monitoringShape, 'how alerts get their figures, and the objective that they are about'),
    expect: optional(
      listOf(
        'a list of expectations such as availability.time >= 99.99%',
        located(text('an expectation such as availability.time >= 99.99%')),
      ),
      'what must hold of the results',
    ),
    rareEvents: optionalPart(rareEventsShape, 'also look for what is too rare to be seen in the runs'),
    compare: optional(located(compareShape), 'what fivenines compare varies, and what one should see'),
    verify: optional(verifyShape, 'what every run is checked for, besides the invariants that are always on'),
  });

export type ScenarioDraft = Decoded<ReturnType<typeof scenarioShape>>;

type ScenarioShape = ReturnType<typeof scenarioShape>;

interface Cached {
  readonly shape: ScenarioShape;
  /** All that was registered then: plug-ins add to it, and tests put one in the place of another. */
  readonly entries: readonly unknown[];
}

const cache = new WeakMap<Vocabulary, Cached>();

/** The shape of the whole file for a vocabulary, built once for each. */
export const shapeFor = (vocabulary: Vocabulary): ScenarioShape => {
  const entries = Object.values(vocabulary).flatMap((names: ReadonlyMap<string, unknown>) => [...names.values()]);
  const known = cache.get(vocabulary);
  if (known?.entries.length === entries.length && known.entries.every((entry, i) => entry === entries[i]))
    return known.shape;
  const shape = scenarioShape(vocabulary);
  cache.set(vocabulary, { shape, entries });
  return shape;
};

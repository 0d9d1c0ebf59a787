/**
 * The topics of `fivenines list` and the format reference: every name in a scenario file, as the registries describe
 * it.
 */

import { admissionPolicies } from '../algorithms/admission/registry.ts';
import { ALERT_OPTIONS } from '../algorithms/alerting/alerting.ts';
import { alertPresets } from '../algorithms/alerting/presets.ts';
import { alertingRules } from '../algorithms/alerting/registry.ts';
import { autoscalingAlgorithms } from '../algorithms/autoscaling/registry.ts';
import { balancingAlgorithms } from '../algorithms/balancing/registry.ts';
import { blockPlacements } from '../algorithms/block-placement/registry.ts';
import { blockRepairs } from '../algorithms/block-repair/registry.ts';
import { cachePolicies } from '../algorithms/caching/registry.ts';
import { clientLibraries } from '../algorithms/client-library/registry.ts';
import { consensusProtocols } from '../algorithms/consensus/registry.ts';
import { detectionAlgorithms } from '../algorithms/detection/registry.ts';
import { electionRecipes } from '../algorithms/election/registry.ts';
import { hedgePolicies } from '../algorithms/hedging/registry.ts';
import { queueingDisciplines } from '../algorithms/queueing/registry.ts';
import { rangePlacements } from '../algorithms/range-placement/registry.ts';
import { replicationSchemes } from '../algorithms/replication/registry.ts';
import { retryPolicies } from '../algorithms/retry/registry.ts';
import { schedulingAlgorithms } from '../algorithms/scheduling/registry.ts';
import { stateMachines } from '../algorithms/state-machine/registry.ts';
import { DISTRIBUTION_KINDS } from '../core/distributions/distribution-kinds.ts';
import type { Parameters } from '../core/parameters.ts';
import { faultKinds } from '../engine/faults/registry.ts';
import { TARGET_FORMS } from '../engine/faults/target-forms.ts';
import { isZeroIfAbsent } from '../engine/measure/causes/cause-metrics.ts';
import { DETECTION_ALIASES } from '../engine/measure/detection/detection-metrics.ts';
import { CAUSES } from '../engine/measure/incidents/causes.ts';
import { findMetric } from '../engine/measure/metric-families.ts';
import { namesOf } from '../engine/measure/metric-family.ts';
import { metricInfo } from '../engine/measure/metric-info.ts';
import type { MetricMeaning } from '../engine/measure/metric-meaning.ts';
import { USUAL_PERCENTILES } from '../engine/measure/percentiles.ts';
import { policyFamily } from '../engine/measure/policy-metrics.ts';
import { trafficFamily } from '../engine/measure/traffic-metrics.ts';
import { platforms } from '../engine/service-runtime/control-plane/platforms.ts';
import { repairActions } from '../engine/service-runtime/repair/actions.ts';
import { repairPresets } from '../engine/service-runtime/repair/presets.ts';
import { INVARIANTS } from '../engine/verify/invariants.ts';
import { MODELS } from '../engine/verify/linearizability/models.ts';
import { ARRIVAL_KINDS } from '../engine/workload/arrival-kinds.ts';
import {
  JOB_PARAMETERS,
  KEY_PARAMETERS,
  RATE_PARAMETERS,
  RECORDING_PARAMETERS,
} from '../engine/workload/arrivals/recording-parameters.ts';
import { KEY_KINDS } from '../engine/workload/key-kinds.ts';
import { channelMetrics } from '../scenario/compile/compile-channels.ts';
import { gatedMetrics } from '../scenario/compile/compile-gated.ts';
import { knownMetrics } from '../scenario/compile/known-metrics.ts';
import { quantityKinds } from '../scenario/decode/quantity.ts';
import { RECORDING_FORMATS } from '../scenario/files/formats/registry.ts';
import { type FileSection, fileKeys } from '../scenario/json-schema.ts';
import { recordingLine } from '../scenario/print/print-arrivals.ts';
import type { Product } from '../scenario/products/product.ts';
import { products } from '../scenario/products/registry.ts';
import { serviceFormats, writtenKinds } from '../scenario/service-formats.ts';
import { algorithmExample } from './algorithm-example.ts';
import { foldKeys } from './fold-keys.ts';
import { docWithChoices, type ListEntry } from './format-list.ts';
import { defineMetric } from './metric-definitions.ts';

const parametersOf = (parameters: Parameters) =>
  Object.entries(parameters).map(([name, parameter]) => ({ name, ...parameter }));

type Algorithm = Omit<ListEntry, 'parameters'> & { readonly options: Parameters };

export interface Topic {
  readonly summary: string;
  readonly entries: () => ListEntry[];
  /** Entries have a name and a summary only. */
  readonly flat?: boolean;
  /** The part of a scenario file whose keys are the entries. Absent for a registry. */
  readonly section?: FileSection;
}

/** `place`: where a scenario chooses one of them; see `algorithmExample`. */
const describeAlgorithms = (algorithms: ReadonlyMap<string, Algorithm>, place: string): ListEntry[] =>
  [...algorithms.values()].map((algorithm) => ({
    ...algorithm,
    example: algorithmExample(place, algorithm.name, algorithm.options),
    parameters: parametersOf(algorithm.options),
  }));

const listAlgorithms = (algorithms: ReadonlyMap<string, Algorithm>, place: string, summary: string): Topic => ({
  summary,
  entries: () => describeAlgorithms(algorithms, place),
});

/** These have their options under a key of their own, so the example is a whole service. */
const storeWith = (key: string): string => `{kind: replicated-store, ${key}: NAME, options: OPTIONS}`;

/** Versions of a protocol that have the same options: they stand with the first. */
function withoutOptionsOfBefore(entry: ListEntry): ListEntry {
  const { succeeds, options } = consensusProtocols.get(entry.name) ?? {};
  if (succeeds === undefined || consensusProtocols.get(succeeds.of)?.options !== options) return entry;
  return { ...entry, summary: `${entry.summary}; it has the options of ${succeeds.of}`, parameters: [] };
}

/** What may be written in one part of a file. */
const describeKeys = (section: FileSection, summary: string): Topic => ({
  summary,
  section,
  entries() {
    const registries = Object.values(allTopics()).filter(({ flat }) => !flat);
    const registered = new Set(registries.flatMap(({ entries }) => entries().map(({ name }) => name)));
    const keys = foldKeys(fileKeys(section, undefined, (name) => registered.has(name)));
    return keys.map(({ path, required, doc }) => ({ name: path, summary: required ? `${doc} (required)` : doc }));
  },
  flat: true,
});

/** Includes the kinds of services that plug-ins have registered. */
export const allTopics = (): Readonly<Record<string, Topic>> => ({
  file: describeKeys('file', 'the top-level keys of a scenario file'),
  topology: describeKeys(
    'topology',
    'the keys under `topology`, which describe the machines, their zones and the network',
  ),
  ...Object.fromEntries(
    [...writtenKinds().keys()].map((kind) => [
      kind,
      describeKeys(kind, `the YAML keys that configure a service with \`kind: ${kind}\``),
    ]),
  ),
  clients: describeKeys('clients', 'the keys of each entry under `clients`, which generate requests'),
  jobs: describeKeys('jobs', 'the keys of each entry under `jobs`, which submit jobs to a batch cluster'),
  products: {
    summary: 'real products (product: haproxy), and the settings that are read from their configuration',
    entries: () => [...products.values()].map(describeProduct),
  },
  faults: {
    summary: 'fault kinds and their parameters',
    entries: () => [...faultKinds.values()].map((kind) => ({ ...kind, parameters: parametersOf(kind.parameters) })),
  },
  targets: { summary: 'ways to select the nodes that a fault affects', entries: () => [...TARGET_FORMS], flat: true },
  timing: describeKeys('timing', 'the keys that set when a fault is injected and how long it lasts'),
  consensus: {
    summary: 'consensus protocols and their options',
    entries: () => describeAlgorithms(consensusProtocols, storeWith('consensus')).map(withoutOptionsOfBefore),
  },
  replication: listAlgorithms(
    replicationSchemes,
    storeWith('replication'),
    'ways to replicate a store other than Raft and Multi-Paxos, and their options',
  ),
  'state-machines': listAlgorithms(
    stateMachines,
    'stateMachine: CHOICE',
    'state machines of replicated stores, with client sessions',
  ),
  'client-libraries': listAlgorithms(
    clientLibraries,
    'clientLibrary: CHOICE',
    'client libraries of replicated stores: request routing and retries',
  ),
  'range-placements': listAlgorithms(
    rangePlacements,
    'placement: CHOICE',
    'placement policies of sharded stores: where replicas and leaders go',
  ),
  balancers: listAlgorithms(balancingAlgorithms, 'balancer: CHOICE', 'load-balancing algorithms of pools'),
  autoscalers: listAlgorithms(autoscalingAlgorithms, 'autoscaler: CHOICE', 'autoscaling algorithms of pools'),
  'control-planes': listAlgorithms(
    platforms,
    'controlPlane: CHOICE',
    'platforms that detect failed nodes and reschedule their instances',
  ),
  'repair-actions': {
    summary: 'repair presets (repair: people) and the actions of custom repair rules',
    entries: () => [...repairPresets.values(), ...describeAlgorithms(repairActions, 'do: [CHOICE]')],
  },
  schedulers: listAlgorithms(schedulingAlgorithms, 'scheduler: CHOICE', 'task schedulers of batch clusters'),
  'election-recipes': listAlgorithms(
    electionRecipes,
    'election: CHOICE',
    'leader election for worker groups, using a lock in a replicated store',
  ),
  detection: listAlgorithms(detectionAlgorithms, 'detector: CHOICE', 'failure detectors of membership groups'),
  'block-placements': listAlgorithms(
    blockPlacements,
    'placement: CHOICE',
    'policies that choose the data servers of each block in a file system',
  ),
  'block-repairs': listAlgorithms(
    blockRepairs,
    'repair: {order: CHOICE}',
    'policies that order the repair of blocks in a file system',
  ),
  disciplines: listAlgorithms(
    queueingDisciplines,
    'queue: {discipline: CHOICE}',
    'queueing disciplines of the servers of a pool',
  ),
  'admission-policies': listAlgorithms(
    admissionPolicies,
    'admission: CHOICE',
    'admission control at the servers of a pool',
  ),
  'retry-policies': listAlgorithms(
    retryPolicies,
    'retry: {policy: CHOICE}',
    'policies that allow or delay the retries of a caller',
  ),
  'hedging-policies': listAlgorithms(
    hedgePolicies,
    'hedge: {policy: CHOICE}',
    'policies that time and allow the hedges of a caller',
  ),
  'cache-policies': listAlgorithms(cachePolicies, 'policy: CHOICE', 'eviction policies of caches'),
  alerts: {
    summary: 'alert presets (alerts: sre-workbook) and the rule kinds of custom alerts',
    entries: () => [
      ...[...alertPresets.values()].map((preset) => ({ ...preset, example: preset.example.replace(/\s+/g, ' ') })),
      ...[...alertingRules.values()].map((rule) => ({
        ...rule,
        parameters: parametersOf({ ...rule.options, ...ALERT_OPTIONS }),
      })),
    ],
  },
  quantities: {
    summary: 'numbers and their units',
    entries: () =>
      Object.entries(quantityKinds).map(([name, { schema, example, rangeExample }]) => ({
        name,
        summary: `${((schema.examples as string[] | undefined) ?? [example]).join(', ')}; as a range: ${rangeExample}`,
      })),
    flat: true,
  },
  distributions: { summary: 'probability distributions of random values', entries: () => describe(DISTRIBUTION_KINDS) },
  arrivals: { summary: 'arrival processes of open-loop clients', entries: () => describe(ARRIVAL_KINDS) },
  recordings: {
    summary: 'options for reading recorded traffic: arrivals: {timestamps: {file: …, …}} or {rates: {file: …, …}}',
    entries: () =>
      Object.entries({ ...RECORDING_PARAMETERS, ...RATE_PARAMETERS, ...KEY_PARAMETERS, ...JOB_PARAMETERS }).map(
        ([name, parameter]) => ({
          name,
          summary: docWithChoices(parameter),
        }),
      ),
    flat: true,
  },
  traces: {
    summary: 'supported formats of recorded traffic: tool output and public traces',
    entries: () =>
      RECORDING_FORMATS.map(({ name, summary, source, kind, reading, fixed }) => ({
        name,
        summary,
        source,
        // A format whose keys depend on the file is read correctly only without any.
        example: recordingLine(kind, 'FILE', fixed ? reading : {}),
      })),
  },
  keys: { summary: 'distributions of requests over keys', entries: () => describe(KEY_KINDS) },
  invariants: {
    summary: 'invariants that are checked during runs',
    entries: () => INVARIANTS.map(({ name, statement, source }) => ({ name, summary: statement, source })),
  },
  models: {
    summary: 'sequential models for the linearizability checker (fivenines linearizable)',
    entries: () =>
      [...MODELS.values()].map(({ name, summary, source, example }) => ({ name, summary, source, example })),
  },
  metrics: {
    summary: 'metrics for expectations, --metrics and --until, with their units',
    entries: metricEntries,
    flat: true,
  },
  causes: {
    summary: 'causes that downtime is attributed to',
    entries: () => Object.entries(CAUSES).map(([name, { summary }]) => ({ name, summary })),
  },
});

function describeProduct({ name, summary, source, example, settings }: Product): ListEntry {
  const parameters = Object.entries(settings).map(([setting, info]) => ({ name: setting, ...info }));
  return {
    name,
    summary,
    source,
    example,
    parameters: parameters.map((each) => ({ type: 'text', optional: true, ...each })),
  };
}

function describe(kinds: readonly (Omit<ListEntry, 'parameters'> & { parameters?: Parameters })[]): ListEntry[] {
  return kinds.map((kind) => ({ ...kind, parameters: kind.parameters && parametersOf(kind.parameters) }));
}

const QUANTILES = ['mean', ...USUAL_PERCENTILES, 'max'];
const TIMES = /^(failover|latency|alerts\.(<alert>\.)?timeTo(Detect|Reset)|repair\.timeToRepair)\./;

const WAYS: Readonly<Record<MetricMeaning['better'], string>> = {
  lower: 'lower is better',
  higher: 'higher is better',
  neither: 'neither way is better',
};

/**
 * Lists all metrics that a scenario may have. Names that the scenario chooses are in angle brackets, and similar
 * metrics share a line.
 */
export function metricEntries(): ListEntry[] {
  const names = knownMetrics(
    [{ name: '<client>', operations: ['<operation>'] }],
    // Kinds that hold data are listed last.
    [...serviceFormats().values()]
      .sort((a, b) => Number(a.kind.holdsData === true) - Number(b.kind.holdsData === true))
      .map(({ kind, placeholder }) => ({
        name: placeholder,
        kind: kind.name,
        jobs: [{ name: '<class>', user: '<user>' }],
      })),
    ['<alert>'],
    ['<action>'],
    ['<change>'],
    undefined,
    true,
    [
      ...gatedMetrics(['<store>'], ['<name>']),
      ...channelMetrics(['<service>'], ['<service>']),
      ...namesOf(trafficFamily, '<service>'),
      ...namesOf(policyFamily, '<owner>'),
    ],
  ).keys();
  const alike = new Map([...names].map((name) => [placeholders(name), name]));
  return [...alike].map(([name, one]): ListEntry => {
    const { unit, better } = metricInfo(one);
    const alias = Object.entries(DETECTION_ALIASES).find(([, old]) => name.includes(old));
    const about = [
      defineMetric(name),
      name.endsWith('<quantile>') ? '<quantile> is mean, max or any percentile, such as p95 or p99.9' : undefined,
    ];
    const more = alias === undefined ? about : [`an alias of ${alias[0]}`];
    return { name, summary: [`${unit}, ${WAYS[better]}`, ...more].filter(Boolean).join('; '), unit, better };
  });
}

function placeholders(name: string): string {
  const parts = name.split('.');
  const [first, second] = parts;
  const last = parts[parts.length - 1];
  if ((TIMES.test(name) || findMetric(name)?.quantile !== undefined) && QUANTILES.includes(last))
    return [...parts.slice(0, -1), '<quantile>'].join('.');
  if (first === 'load') return `load.<service>.${last}`;
  if (isZeroIfAbsent(name) && first !== 'errors') return `${first}.${second}.<${second}>.${last}`;
  if (first === 'services') return `services.<service>.${last}`;
  if (first === 'windowedUserUptime') return `${first}.<seconds>`;
  if (first === 'errors' && second !== undefined) return `${first}.<reason>`;
  const isCause = Object.keys(CAUSES).some((cause) => cause.replaceAll(' ', '-') === second);
  return isCause ? [first, '<cause>', ...parts.slice(2)].join('.') : name;
}

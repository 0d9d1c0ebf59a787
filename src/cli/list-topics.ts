/** What `fivenines list` and the reference of the format show: every name of a scenario file, described by the registries themselves. */

import { ALERT_OPTIONS } from '../algorithms/alerting/alerting.ts';
import { alertPresets } from '../algorithms/alerting/presets.ts';
import { alertingRules } from '../algorithms/alerting/registry.ts';
import { autoscalingAlgorithms } from '../algorithms/autoscaling/registry.ts';
import { balancingAlgorithms } from '../algorithms/balancing/registry.ts';
import { clientLibraries } from '../algorithms/client-library/registry.ts';
import { consensusProtocols } from '../algorithms/consensus/registry.ts';
import { detectionAlgorithms } from '../algorithms/detection/registry.ts';
import { electionRecipes } from '../algorithms/election/registry.ts';
import { replicationSchemes } from '../algorithms/replication/registry.ts';
import { schedulingAlgorithms } from '../algorithms/scheduling/registry.ts';
import { stateMachines } from '../algorithms/state-machine/registry.ts';
import { DISTRIBUTION_KINDS } from '../core/distributions/distribution-kinds.ts';
import type { Parameters } from '../core/parameters.ts';
import { faultKinds } from '../faults/registry.ts';
import { TARGET_FORMS } from '../faults/target-forms.ts';
import { CAUSES } from '../measure/incidents/causes.ts';
import { AVAILABILITY_DEFINITIONS, metricInfo } from '../measure/metric-info.ts';
import type { MetricMeaning } from '../measure/metric-meaning.ts';
import { knownMetrics } from '../scenario/compile/known-metrics.ts';
import { quantityKinds } from '../scenario/decode/quantity.ts';
import { RECORDING_FORMATS } from '../scenario/files/formats/registry.ts';
import { type FileSection, fileKeys } from '../scenario/json-schema.ts';
import { serviceFormats } from '../scenario/kinds/registry.ts';
import { recordingLine } from '../scenario/print/print-arrivals.ts';
import { platforms } from '../services/control-plane/platforms.ts';
import { repairActions } from '../services/repair/actions.ts';
import { repairPresets } from '../services/repair/presets.ts';
import { INVARIANTS } from '../verify/invariants.ts';
import { MODELS } from '../verify/linearizability/models.ts';
import { ARRIVAL_KINDS } from '../workload/arrival-kinds.ts';
import { JOB_PARAMETERS, RATE_PARAMETERS, RECORDING_PARAMETERS } from '../workload/arrivals/recording-parameters.ts';
import { KEY_KINDS } from '../workload/key-kinds.ts';
import { docWithChoices, type ListEntry } from './format-list.ts';

const parametersOf = (parameters: Parameters) =>
  Object.entries(parameters).map(([name, parameter]) => ({ name, ...parameter }));

type Algorithm = Omit<ListEntry, 'parameters'> & { readonly options: Parameters };

export interface Topic {
  readonly summary: string;
  readonly entries: () => ListEntry[];
  /** Every entry has a source, and it is always shown. */
  readonly sources?: boolean;
  /** An entry is one line, with no more to tell. */
  readonly flat?: boolean;
  /** Names are paths; among all topics, only the first level is shown. */
  readonly nested?: boolean;
}

const describeAlgorithms = (algorithms: ReadonlyMap<string, Algorithm>): ListEntry[] =>
  [...algorithms.values()].map((algorithm) => ({ ...algorithm, parameters: parametersOf(algorithm.options) }));

/** Versions of a protocol that have the same options: they stand with the first. */
function withoutOptionsOfBefore(entry: ListEntry): ListEntry {
  const { succeeds, options } = consensusProtocols.get(entry.name) ?? {};
  if (succeeds === undefined || consensusProtocols.get(succeeds.of)?.options !== options) return entry;
  return { ...entry, summary: `${entry.summary}; options as ${succeeds.of}`, parameters: [] };
}

/** What may be written in one part of a file. */
const describeKeys = (section: FileSection, summary: string): Topic => ({
  summary,
  entries: () =>
    fileKeys(section).map(({ path, required, doc }) => ({ name: path, summary: required ? `${doc} (required)` : doc })),
  flat: true,
  nested: true,
});

export const TOPICS: Readonly<Record<string, Topic>> = {
  file: describeKeys('file', 'the keys of a scenario file'),
  topology: describeKeys('topology', 'the keys of the topology'),
  ...Object.fromEntries(
    [...serviceFormats.keys()].map((kind) => [kind, describeKeys(kind, `the keys of a service of kind ${kind}`)]),
  ),
  clients: describeKeys('clients', 'the keys of each client'),
  jobs: describeKeys('jobs', 'the keys of each class of jobs'),
  faults: {
    summary: 'what can break, with the parameters of each kind',
    entries: () => [...faultKinds.values()].map((kind) => ({ ...kind, parameters: parametersOf(kind.parameters) })),
  },
  targets: { summary: 'where a fault strikes', entries: () => [...TARGET_FORMS], flat: true },
  timing: {
    ...describeKeys('timing', 'when a fault strikes, and for how long: the keys of every kind'),
    nested: false,
  },
  consensus: {
    summary: 'consensus protocols and their options',
    entries: () => describeAlgorithms(consensusProtocols).map(withoutOptionsOfBefore),
  },
  replication: {
    summary: 'how copies are kept without consensus: replication schemes and their options',
    entries: () => describeAlgorithms(replicationSchemes),
    sources: true,
  },
  'state-machines': {
    summary: 'what replicated stores apply their logs to, with its sessions',
    entries: () => describeAlgorithms(stateMachines),
    sources: true,
  },
  'client-libraries': {
    summary: 'how clients of replicated stores ask, and what they do when it fails',
    entries: () => describeAlgorithms(clientLibraries),
    sources: true,
  },
  balancers: {
    summary: 'which server of a pool gets the next request',
    entries: () => describeAlgorithms(balancingAlgorithms),
    sources: true,
  },
  autoscalers: {
    summary: 'how many servers a pool has',
    entries: () => describeAlgorithms(autoscalingAlgorithms),
    sources: true,
  },
  'control-planes': {
    summary: 'platforms that learn which machines are dead, and start elsewhere what ran there',
    entries: () => describeAlgorithms(platforms),
    sources: true,
  },
  'repair-actions': {
    summary: 'who repairs machines, by a word (repair: people), and what a rule of one’s own can do about them',
    entries: () => [...repairPresets.values(), ...describeAlgorithms(repairActions)],
  },
  schedulers: {
    summary: 'which task of a batch cluster goes where, and when',
    entries: () => describeAlgorithms(schedulingAlgorithms),
    sources: true,
  },
  'election-recipes': {
    summary: 'how a group of workers agrees, by a lock in a replicated store, on the one that leads',
    entries: () => describeAlgorithms(electionRecipes),
    sources: true,
  },
  detection: {
    summary: 'how members of a group find out which of them have failed',
    entries: () => describeAlgorithms(detectionAlgorithms),
    sources: true,
  },
  alerts: {
    summary:
      'what makes somebody look: sets of alerts by name (alerts: sre-workbook), and the rules of one of your own',
    entries: () => [
      ...[...alertPresets.values()].map((preset) => ({ ...preset, example: preset.example.replace(/\s+/g, ' ') })),
      ...[...alertingRules.values()].map((rule) => ({
        ...rule,
        parameters: parametersOf({ ...rule.options, ...ALERT_OPTIONS }),
      })),
    ],
    sources: true,
  },
  quantities: {
    summary: 'numbers and their units',
    entries: () =>
      Object.entries(quantityKinds).map(([name, { schema, example, rangeExample }]) => ({
        name,
        summary: `${((schema.examples as string[] | undefined) ?? [example]).join(', ')}; where a range is meant, ${rangeExample}`,
      })),
    flat: true,
  },
  distributions: { summary: 'random quantities', entries: () => describe(DISTRIBUTION_KINDS) },
  arrivals: { summary: 'how requests arrive at open-loop clients', entries: () => describe(ARRIVAL_KINDS) },
  recordings: {
    summary: 'how recorded files are read: arrivals: {timestamps: {file: …, …}} or {rates: {file: …, …}}',
    entries: () =>
      Object.entries({ ...RECORDING_PARAMETERS, ...RATE_PARAMETERS, ...JOB_PARAMETERS }).map(([name, parameter]) => ({
        name,
        summary: docWithChoices(parameter),
      })),
    flat: true,
  },
  traces: {
    summary: 'recordings of tools and public traces, with the lines that read them',
    entries: () =>
      RECORDING_FORMATS.map(({ name, summary, source, kind, reading, fixed }) => ({
        name,
        summary,
        source,
        // A format whose keys depend on the file is read correctly only without any.
        example: recordingLine(kind, 'FILE', fixed ? reading : {}),
      })),
  },
  keys: { summary: 'which keys requests go to', entries: () => describe(KEY_KINDS) },
  invariants: {
    summary: 'what is checked in every run',
    entries: () => INVARIANTS.map(({ name, statement, source }) => ({ name, summary: statement, source })),
  },
  models: {
    summary: 'what histories are checked against by fivenines linearizable',
    entries: () =>
      [...MODELS.values()].map(({ name, summary, source, example }) => ({ name, summary, source, example })),
  },
  metrics: {
    summary: 'what expectations, --metrics and --until can name, and which way is better',
    entries: metricEntries,
    flat: true,
  },
  causes: {
    summary: 'what downtime is attributed to',
    entries: () => Object.entries(CAUSES).map(([name, summary]) => ({ name, summary })),
  },
};

function describe(kinds: readonly (Omit<ListEntry, 'parameters'> & { parameters?: Parameters })[]): ListEntry[] {
  return kinds.map((kind) => ({ ...kind, parameters: kind.parameters && parametersOf(kind.parameters) }));
}

const QUANTILES = ['mean', 'p50', 'p90', 'p99', 'p999', 'max'];
const TIMES =
  /^(failover|latency|pools\.<pool>\.(wait|sojourn)|batches\.<batch>\.(wait|response)|elections\.<group>\.takeover|detection\.<members>\.(firstSuspicion|everybodyKnows)|alerts\.(<alert>\.)?timeTo(Detect|Reset)|repair\.timeToRepair)\./;

const WAYS: Readonly<Record<MetricMeaning['better'], string>> = {
  lower: 'lower is better',
  higher: 'higher is better',
  neither: 'neither way is better',
};

const DEFINITIONS = new Map(
  Object.entries(AVAILABILITY_DEFINITIONS).map(([kind, definition]) => [`availability.${kind}`, definition]),
);

/** All metrics that any scenario may have, with what a scenario names in angle brackets, and what is alike on one line. */
export function metricEntries(): ListEntry[] {
  const names = knownMetrics(
    [{ name: '<client>', operations: ['<operation>' as 'call'] }],
    // Kinds that hold data are listed last.
    [...serviceFormats.values()]
      .sort((a, b) => Number(a.kind.holdsData === true) - Number(b.kind.holdsData === true))
      .map(({ kind, placeholder }) => ({
        name: placeholder,
        kind: kind.name,
        jobs: [{ name: '<class>', user: '<user>' }],
      })),
    ['<alert>'],
    ['<action>'],
  ).keys();
  const alike = new Map([...names].map((name) => [placeholders(name), name]));
  return [...alike].map(([name, one]): ListEntry => {
    const { unit, better } = metricInfo(one);
    const more = name.endsWith('<quantile>') ? QUANTILES.join(', ') : DEFINITIONS.get(name);
    return { name, summary: `${unit}, ${WAYS[better]}${more === undefined ? '' : `; ${more}`}`, unit, better };
  });
}

function placeholders(name: string): string {
  const parts = name.split('.');
  const [first, second] = parts;
  const last = parts[parts.length - 1];
  if (TIMES.test(name) && QUANTILES.includes(last)) return [...parts.slice(0, -1), '<quantile>'].join('.');
  if (first === 'load') return `load.<service>.${last}`;
  if (first === 'windowedUserUptime') return `${first}.<seconds>`;
  if (first === 'errors' && second !== undefined) return `${first}.<reason>`;
  const isCause = Object.keys(CAUSES).some((cause) => cause.replaceAll(' ', '-') === second);
  return isCause ? [first, '<cause>', ...parts.slice(2)].join('.') : name;
}

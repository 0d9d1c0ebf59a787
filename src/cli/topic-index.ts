/** How the topics of `fivenines list` are grouped, and the other names that they answer to. */
import { serviceFormats, writtenKinds } from '../scenario/service-formats.ts';
import { allTopics } from './list-topics.ts';

export interface TopicGroup {
  readonly title: string;
  readonly topics: readonly string[];
}

/** Every topic exactly once, in reading order. A topic that no group names goes to "Other". */
export function topicGroups(): TopicGroup[] {
  const groups: Readonly<Record<string, readonly string[]>> = {
    'Scenario file': ['file', 'topology', 'quantities', 'distributions'],
    Services: [...writtenKinds().keys()],
    Algorithms: [
      ...['consensus', 'replication', 'state-machines', 'client-libraries', 'election-recipes', 'detection'],
      ...['balancers', 'autoscalers', 'schedulers'],
      ...['disciplines', 'admission-policies', 'retry-policies', 'hedging-policies'],
      ...['block-placements', 'block-repairs', 'cache-policies', 'products'],
    ],
    Workload: ['clients', 'arrivals', 'keys', 'jobs', 'recordings', 'traces'],
    'Fault injection': ['faults', 'targets', 'timing'],
    Operations: ['control-planes', 'alerts', 'repair-actions'],
    'Checks and metrics': ['metrics', 'causes', 'invariants', 'models'],
  };
  const grouped = new Set(Object.values(groups).flat());
  return Object.entries({ ...groups, Other: Object.keys(allTopics()).filter((topic) => !grouped.has(topic)) })
    .map(([title, topics]) => ({ title, topics: topics.filter((topic) => Object.hasOwn(allTopics(), topic)) }))
    .filter(({ topics }) => topics.length > 0);
}

/** Singular, plural, case and hyphens need no entry here. */
const SYNONYMS: Readonly<Record<string, readonly string[]>> = {
  file: [
    'scenario',
    'format',
    'maintenance',
    'backups',
    'config-changes',
    'monitoring',
    'compare',
    'verify',
    'rare-events',
  ],
  topology: ['nodes', 'machines', 'zones', 'regions', 'links', 'network', 'disks', 'cluster'],
  quantities: ['units', 'durations', 'sizes'],
  consensus: ['protocols', 'consensus-protocols'],
  replication: ['schemes', 'replication-schemes'],
  'client-libraries': ['libraries'],
  'election-recipes': ['elections', 'leader-election', 'recipes'],
  detection: ['detectors', 'failure-detectors', 'failure-detection'],
  balancers: ['balancing', 'load-balancers', 'load-balancing'],
  cache: ['caching', 'cdn', 'edge'],
  'cache-policies': ['eviction', 'eviction-policies'],
  autoscalers: ['autoscaling', 'scaling'],
  disciplines: ['queueing', 'queueing-disciplines'],
  'admission-policies': ['admission', 'admission-control', 'shedding'],
  'hedging-policies': ['hedging', 'hedges'],
  schedulers: ['scheduling'],
  clients: ['probes', 'workloads', 'retries'],
  arrivals: ['arrival-processes', 'traffic', 'load'],
  keys: ['key-distributions'],
  traces: ['trace-formats', 'logs'],
  faults: ['failures', 'fault-kinds', 'nemesis'],
  targets: ['fault-targets', 'selectors'],
  timing: ['fault-timing', 'schedules'],
  'control-planes': ['platforms', 'orchestrators'],
  alerts: ['alerting', 'alarms'],
  'repair-actions': ['repairs', 'remediation'],
  metrics: ['measures', 'measurements', 'expectations', 'expect'],
  invariants: ['properties', 'checks'],
  models: ['linearizability'],
};

/** The same text for `Control_Plane` and `control-planes`. It need not be a word. */
const stem = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[-_ ]/g, '')
    .replace(/ies$/, 'y')
    .replace(/e?s$|e$/, '');

/** The topic that a user means by `name`. An exact name or synonym wins over another spelling. */
export function findTopic(name: string): string | undefined {
  const names = [
    ...Object.keys(allTopics()).map((topic) => [topic, topic]),
    ...Object.entries(SYNONYMS).flatMap(([topic, synonyms]) => synonyms.map((synonym) => [synonym, topic])),
  ];
  // A service kind also answers to each word of its name, and to its placeholder in metric names.
  const parts = [...serviceFormats()].flatMap(([kind, { placeholder }]) =>
    [...kind.split('-'), placeholder.slice(1, -1)].map((part) => [part, kind]),
  );
  const exact = names.find(([each]) => each === name);
  return (exact ?? [...names, ...parts].find(([each]) => stem(each) === stem(name)))?.[1];
}

/** The group with this title, as in `fivenines list services`. */
export const findGroup = (name: string): TopicGroup | undefined =>
  topicGroups().find(({ title }) => stem(title) === stem(name));

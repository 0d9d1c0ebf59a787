/** A system as the text of a scenario, in which every assumed value is marked. */
import { printText } from '../../scenario/print/print-text.ts';
import { listed } from '../architecture/names.ts';
import type { ImportChoices } from '../choices.ts';
import type { Notes } from '../deployment.ts';
import { type ImportedSystem, titleOf } from '../system.ts';
import { type AssumedLoad, assumeLoad } from './assumed-load.ts';
import { assumedPaths, listLines } from './assumed-paths.ts';
import {
  buildCallGraph,
  type DraftService,
  type InferredCalls,
  isPool,
  isReplicated,
  reachableFrom,
} from './call-graph.ts';
import { assumed, inBraces, section } from './lines.ts';
import { controlPlaneLines, faultLines, maintenanceLines, repairLines } from './operations-lines.ts';
import { type DraftContext, instancesOf, productBackends, serviceLines, suggestedLines } from './service-lines.ts';

export interface Draft {
  readonly text: string;
  readonly services: readonly string[];
  /** The services that no request reaches, so that their failures cause no downtime. */
  readonly unreached: readonly string[];
  /** The paths of the assumed values. */
  readonly assumed: readonly string[];
  readonly ignored: readonly string[];
  /** Where the draft may differ from the system. */
  readonly warnings: readonly string[];
  /** The same as lines of text, with headings and advice. */
  readonly notices: readonly string[];
}

const IGNORED_MAX = 300;

const introduction = (source: string, hasTraces: boolean): string[] => [
  `# A draft from ${source}, written by fivenines init.`,
  '#',
  hasTraces
    ? '# Traces give the traffic, the calls and their times. They say nothing about capacity or how often machines fail, and the'
    : '# The input says how the system is deployed. It says nothing about traffic, service times or how often things fail, and the',
  '# result depends on those. Every such value is marked "assumed": replace it with your own before you trust the result.',
  '# Each instance has a machine of its own. Keys that are not written have the defaults that `fivenines list pool` shows.',
];

function clientLines(entries: readonly DraftService[], load: AssumedLoad): string[] {
  return entries.flatMap((entry) => {
    const { name: target, workload } = entry;
    const policy = isPool(entry) ? workload.gatewayPolicy : undefined;
    const timeout = policy?.timeout ?? `${Math.max(2, load.timeoutSeconds(entry))}s`;
    const arrivals = `{poisson: ${load.requestsPerSecond}/s}`;
    const every = `${Math.max(10, Math.ceil(3 / load.requestsPerSecond))}s`;
    const why = workload.exposure === 'public' ? 'the traffic' : 'the traffic, and that it enters here';
    return [
      assumed(`users-${target}: ${inBraces({ target, arrivals, ...policy, timeout })}`, why),
      assumed(
        `probes-${target}: ${inBraces({ kind: 'probe', target, every, ...policy, timeout })}`,
        'these measure the downtime',
      ),
    ];
  });
}

/** A replicated store and a queue have no keys for these. */
function unusedByStores(services: readonly DraftService[]): string[] {
  return services.filter(isReplicated).flatMap(({ workload }) => {
    const { rollout, readiness, liveness, autoscaler, callPolicy, outlierEjection, zoneRouting } = workload;
    const parts = [
      rollout && 'update strategy',
      (readiness ?? liveness) && 'health checks',
      autoscaler && 'autoscaling',
      (callPolicy ?? outlierEjection) && 'mesh policy',
      zoneRouting && 'zone-local routing',
    ].filter(Boolean);
    return parts.length === 0 ? [] : [`the ${parts.join(', ')} of ${titleOf(workload)}: it is modelled as a store`];
  });
}

/** What the graph itself shows to be doubtful. */
function review({ services, suggested }: InferredCalls, context: DraftContext, notes: Notes): void {
  const { warnings, gaps } = notes;
  const namesOf = (some: readonly DraftService[]): string => listed(some.map(({ name }) => name));
  warnings.unshift(...services.flatMap(({ workload }) => workload.merged ?? []));
  const unreached = services.filter((service) => !context.reached.has(service)).map(({ name }) => name);
  if (unreached.length > 0) gaps.unshift(`no request reaches ${unreached.join(', ')}, so their failures do not count`);
  const votes = ({ workload: { software } }: DraftService): boolean =>
    software?.product === 'etcd' || software?.model?.consensus !== undefined;
  const pairs = services.filter((each) => votes(each) && instancesOf(each) === 2);
  if (pairs.length > 0)
    warnings.push(
      `a majority of two replicas needs both, so these stores are less available than with one: ${namesOf(pairs)}`,
    );
  const proxies = services.filter(
    (each) => isPool(each) && each.calls.length > 0 && each.workload.settings && !context.backends.has(each),
  );
  if (proxies.length > 0)
    warnings.push(
      `the timeouts, retries and checks of these proxies are not used, as a product needs one pool of its own: ${namesOf(proxies)}`,
    );
  if (suggested.length > 0)
    warnings.push(
      `these outside hosts may only be links, so the draft has them as comments (--keep adds one): ${namesOf(suggested)}`,
    );
  const shared = services.filter(({ consumers }) => consumers.length > 1);
  if (shared.length > 0)
    warnings.push(`topics are not modelled, so the consumers of these brokers share all messages: ${namesOf(shared)}`);
}

function reviewEntries({ services, entries }: InferredCalls, { warnings }: Notes): void {
  const namesOf = (some: readonly DraftService[]): string => listed(some.map(({ name }) => name));
  const published = services.filter((each) => isPool(each) && each.workload.exposure === 'public');
  const passedOver = published.filter((each) => !entries.includes(each) && !each.workload.routed);
  const isShown = entries.every((each) => each.workload.routed || (entries.length === 1 && published.includes(each)));
  const others = passedOver.length > 0 ? `, and not at the published port of ${namesOf(passedOver)}` : '';
  if (!isShown || others) warnings.push(`users are assumed to enter at ${namesOf(entries)}${others} (--entry chooses)`);
}

/** For the terminal and the top of the draft. */
function noticeLines({ warnings, gaps }: Notes, hasTraces: boolean): string[] {
  const list = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  - ${line}.`)];
  const advice =
    gaps.length > 0
      ? 'Add the missing calls, or import traces, which show the real ones.'
      : 'A call that only the source code names is missing. Import traces to get the real calls.';
  return [
    ...list('Check these decisions:', warnings),
    ...list('The draft is incomplete:', gaps),
    ...(hasTraces ? [] : [advice]),
  ];
}

/** `source` is printable. */
export function writeDraft(system: ImportedSystem, source: string, choices: ImportChoices): Draft {
  const collected = { ignored: [...system.ignored], warnings: [...system.warnings], gaps: [...system.gaps] };
  const { ignored } = collected;
  const graph = buildCallGraph(system, choices, collected);
  const { services, entries, nameOf } = graph;
  ignored.push(...unusedByStores(services));
  const context = {
    platform: system.platform,
    load: assumeLoad(graph),
    nameOf,
    reached: reachableFrom(entries),
    backends: productBackends(services),
  };
  const reached = services.filter((service) => context.reached.has(service));
  // A run finds the unreached services by itself, so that a correction ends its warning.
  const leftOut = [...new Set(collected.gaps)];
  review(graph, context, collected);
  if (system.recorded === undefined && !choices.entry?.length) reviewEntries(graph, collected);
  const [warnings, gaps] = [collected.warnings, collected.gaps].map((lines) => [...new Set(lines)]);
  const notices = noticeLines({ ignored, warnings, gaps }, system.recorded !== undefined);
  const body = [
    [
      `name: ${printText(`Draft from ${source}`)}`,
      'duration: 90d',
      'fastForward: always  # extrapolate steady periods from samples',
    ],
    [
      ...section('topology', [
        system.platform === 'compose' ? 'zones: [a]  # the one host' : assumed('zones: [a, b, c]'),
        ...(system.recorded?.topologyLines ?? []),
      ]),
      ...controlPlaneLines(system),
    ],
    section('services', [
      ...services.flatMap((service) => serviceLines(service, context)),
      ...graph.suggested.flatMap((service) => suggestedLines(service, context)),
    ]),
    section('clients', system.recorded?.clientLines(graph.nameOf) ?? clientLines(entries, context.load)),
    faultLines(system),
    maintenanceLines(system, reached, ignored),
    repairLines(reached),
  ];
  const guesses = assumedPaths(body.flat());
  const shown = [
    ...ignored.slice(0, IGNORED_MAX),
    ...(ignored.length > IGNORED_MAX ? [`and ${ignored.length - IGNORED_MAX} more`] : []),
  ];
  const closing = ignored.length === 0 ? [] : ['# Ignored:', ...shown.map((line) => `# - ${line}`)];
  const parts = [
    introduction(source, system.recorded !== undefined),
    notices.map((line) => `# ${line}`),
    ...body,
    listLines('leftOut', leftOut),
    ['# Results say how much of the downtime rests on these values.', ...listLines('assumed', guesses)],
    closing,
  ].filter((lines) => lines.length > 0);
  return {
    text: `${parts.map((lines) => lines.join('\n')).join('\n\n')}\n`,
    services: services.map(({ name }) => name),
    unreached: services.filter((service) => !context.reached.has(service)).map(({ name }) => name),
    assumed: guesses,
    ignored,
    warnings: [...warnings, ...gaps],
    notices,
  };
}

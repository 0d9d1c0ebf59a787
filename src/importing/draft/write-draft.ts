/** A system as the text of a scenario, in which every assumed value is marked. */
import { printText } from '../../scenario/print/print-text.ts';
import type { ImportedSystem } from '../system.ts';
import { type AssumedLoad, assumeLoad } from './assumed-load.ts';
import { buildCallGraph, type DraftService, isStore, reachableFrom, titleOf } from './call-graph.ts';
import { ASSUMED, assumed, inBraces, section } from './lines.ts';
import { controlPlaneLines, faultLines, maintenanceLines, repairLines } from './operations-lines.ts';
import { serviceLines } from './service-lines.ts';
import { changeLines } from './suggested-changes.ts';

export interface Draft {
  readonly text: string;
  readonly services: readonly string[];
  /** The services that no request reaches, so that their failures cause no downtime. */
  readonly unreached: readonly string[];
  /** The number of lines that are marked as assumed. */
  readonly assumptions: number;
  readonly ignored: readonly string[];
  /** Where the draft may differ from the system. */
  readonly warnings: readonly string[];
}

const IGNORED_MAX = 300;

const introduction = (source: string): string[] => [
  `# A draft from ${source}, written by fivenines init.`,
  '#',
  '# The input says how the system is deployed. It says nothing about traffic, service times or how often things fail, and the',
  '# result depends on those. Every such value is marked "assumed": replace it with your own before you trust the result.',
  '# Each instance has a machine of its own. Keys that are not written have the defaults that `fivenines list pool` shows.',
];

function clientLines(entries: readonly DraftService[], load: AssumedLoad): string[] {
  return entries.flatMap((entry) => {
    const { name: target, workload } = entry;
    const timeout = `${Math.max(2, load.timeoutSeconds(entry))}s`;
    const arrivals = `{poisson: ${load.requestsPerSecond}/s}`;
    const every = `${Math.max(10, Math.ceil(3 / load.requestsPerSecond))}s`;
    const why = workload.exposure === 'public' ? 'the traffic' : 'the traffic, and that it enters here';
    return [
      assumed(`users-${target}: ${inBraces({ target, arrivals, timeout })}`, why),
      assumed(`probes-${target}: ${inBraces({ kind: 'probe', target, every, timeout })}`, 'these measure the downtime'),
    ];
  });
}

/** A replicated store has no keys for these. */
function unusedByStores(services: readonly DraftService[]): string[] {
  return services.filter(isStore).flatMap(({ workload }) => {
    const parts = [
      (workload.readiness ?? workload.liveness) && 'health checks',
      workload.autoscaler && 'autoscaling',
      workload.calls.length > 0 && 'calls to other services',
    ];
    return [
      `the ${['update strategy', ...parts].filter(Boolean).join(', ')} of ${titleOf(workload)}: it is modelled as a store`,
    ];
  });
}

/** `source` is printable. Throws an ImportError if there is nothing to simulate. */
export function writeDraft(system: ImportedSystem, source: string): Draft {
  const ignored = [...system.ignored];
  const graph = buildCallGraph(system, ignored);
  const { services, entries } = graph;
  ignored.push(...unusedByStores(services));
  const context = {
    platform: system.platform,
    load: assumeLoad(graph),
    nameOf: graph.nameOf,
    reached: reachableFrom(entries),
  };
  const reached = services.filter((service) => context.reached.has(service));
  const body = [
    [
      `name: ${printText(`Draft from ${source}`)}`,
      assumed('duration: 90d'),
      assumed('runs: 4'),
      'fastForward: always  # extrapolate steady periods from samples',
    ],
    [
      system.platform === 'compose'
        ? 'topology: {zones: [a]}  # the one host'
        : assumed('topology: {zones: [a, b, c]}'),
      ...controlPlaneLines(system),
    ],
    section(
      'services',
      services.flatMap((service) => serviceLines(service, context)),
    ),
    section('clients', system.recorded?.clientLines(graph.nameOf) ?? clientLines(entries, context.load)),
    faultLines(system),
    maintenanceLines(system, reached, ignored),
    repairLines(reached),
    section('expect', [assumed('- availability.time >= 99%', 'your objective')]),
    ['# fivenines compare tries each change alone, and ranks them by downtime saved.', ...changeLines(system, reached)],
  ];
  const listed = [
    ...ignored.slice(0, IGNORED_MAX),
    ...(ignored.length > IGNORED_MAX ? [`and ${ignored.length - IGNORED_MAX} more`] : []),
  ];
  const closing = ignored.length === 0 ? [] : ['# Ignored:', ...listed.map((line) => `# - ${line}`)];
  const warnings = [...system.warnings, ...system.gaps];
  const parts = [introduction(source), warnings.map((line) => `# Warning: ${line}.`), ...body, closing].filter(
    (lines) => lines.length > 0,
  );
  return {
    text: `${parts.map((lines) => lines.join('\n')).join('\n\n')}\n`,
    services: services.map(({ name }) => name),
    unreached: services.filter((service) => !context.reached.has(service)).map(({ name }) => name),
    assumptions: body.flat().filter((line) => line.includes(ASSUMED)).length,
    ignored,
    warnings,
  };
}

/** Turns the states and the use of a service's servers into the rows of an overview, which are few however many servers there are. */

import { getOrCreate } from '../../../core/get-or-create.ts';
import { toSeconds } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import { coarsen } from '../coarsen.ts';
import type { Period } from '../measured-requests.ts';
import type { DegradedServer } from './degraded-servers.ts';
import type { ObservedServers } from './observed-servers.ts';
import type { ServerRow, ServerStateSpan, ServiceRows, ShownState } from './overview-result.ts';
import type { PhaseSpan } from './server-states.ts';
import type { ServiceUse } from './server-use.ts';

/** A service with more servers has a row for each zone, with more zones one for each region, and with more regions one for all. */
const SERVERS_MAX = 12;
const PLACES_MAX = 9;
/** So many servers keep their own rows beside those of the zones. */
const OUTLIERS_MAX = 3;
const SPANS_MAX = 150;

export interface ServiceLog {
  readonly service: ObservedServers;
  /** By server. */
  readonly names: readonly string[];
  readonly spans: readonly (readonly PhaseSpan[])[];
  /** For a service without servers: when it was down. */
  readonly outages: readonly Period[];
  /** The server that its load stands out on. */
  readonly busiest?: string;
}

/** What the rows of all services share. */
interface RowSurroundings {
  regionOf(node: NodeId): string;
  readonly degradations: readonly DegradedServer[];
}

/** Joins the marks with one word that touch each other. With too many to draw, the longest stay. */
function degradedSpans(marks: readonly DegradedServer[], view: Period): Pick<ServerRow, 'degraded'> {
  const joined: { word: string; start: number; end: number; nodes: Set<NodeId> }[] = [];
  const open = new Map<string, (typeof joined)[number]>();
  for (const { word, node, start, end } of marks.toSorted((a, b) => a.start - b.start)) {
    const last = open.get(word);
    if (last !== undefined && start <= last.end) {
      last.end = Math.max(last.end, end);
      last.nodes.add(node);
    } else open.set(word, joined[joined.push({ word, start, end, nodes: new Set([node]) }) - 1]);
  }
  const degraded = joined
    .sort((a, b) => b.end - b.start - (a.end - a.start))
    .slice(0, SPANS_MAX)
    .sort((a, b) => a.start - b.start)
    .map(({ word, start, end, nodes }) => ({
      word,
      servers: nodes.size,
      startSeconds: toSeconds(Math.max(start, view.start)),
      endSeconds: toSeconds(Math.min(end, view.end)),
    }));
  return degraded.length > 0 ? { degraded } : {};
}

/** The state of several servers together, wherever any of them is on. */
function jointStates(spans: readonly PhaseSpan[]): (Period & { readonly state: ShownState })[] {
  const changes = spans
    .flatMap(({ state, start, end }) => [
      { time: start, state, by: 1 },
      { time: end, state, by: -1 },
    ])
    .sort((a, b) => a.time - b.time);
  const counts = { ready: 0, leader: 0, starting: 0, down: 0 };
  const joint: { state: ShownState; start: number; end: number }[] = [];
  for (const [i, { time, state: changed, by }] of changes.entries()) {
    counts[changed] += by;
    const end = changes[i + 1]?.time ?? time;
    const up = counts.ready + counts.leader;
    if (end === time || up + counts.starting + counts.down === 0) continue;
    const state = counts.down > 0 ? (up > 0 ? 'partly down' : 'down') : up > 0 ? 'ready' : 'starting';
    const last = joint.at(-1);
    if (last?.state === state && last.end === time) last.end = end;
    else joint.push({ state, start: time, end });
  }
  return joint;
}

function shownStates(
  spans: readonly (Period & { readonly state: ShownState })[],
  view: Period,
): readonly ServerStateSpan[] {
  const inSeconds = spans.map(({ state, start, end }) => ({
    state,
    startSeconds: toSeconds(Math.max(start, view.start)),
    endSeconds: toSeconds(Math.min(end, view.end)),
  }));
  if (inSeconds.length <= SPANS_MAX) return inSeconds;
  // With too many to draw, the longest outages stay, over a background of the other states.
  const isOutage = ({ state }: ServerStateSpan): boolean => state === 'down' || state === 'partly down';
  const lengthOf = ({ startSeconds, endSeconds }: ServerStateSpan): number => endSeconds - startSeconds;
  const outages = inSeconds.filter(isOutage).sort((a, b) => lengthOf(b) - lengthOf(a));
  const gap = toSeconds(view.end - view.start) / SPANS_MAX;
  const others = inSeconds
    .filter((span) => !isOutage(span))
    .map((span, i, all) => {
      const next = all[i + 1]?.startSeconds ?? span.endSeconds;
      return next - span.endSeconds < gap ? { ...span, endSeconds: next } : span;
    });
  const same = (a: ServerStateSpan, b: ServerStateSpan): boolean => a.state === b.state;
  const background = coarsen(others, { limit: SPANS_MAX, lane: () => '', mayVanish: () => true, same }).spans;
  return [...background, ...outages.slice(0, SPANS_MAX)];
}

function loadOf(
  servers: readonly number[],
  { use, overload, windows }: ServiceUse,
): Pick<ServerRow, 'use' | 'waiting'> {
  const byWindow = <T>(valueAt: (window: number) => T): T[] =>
    Array.from({ length: windows.count }, (_, window) => valueAt(window));
  const waiting = byWindow((w) => Math.round(servers.reduce((most, each) => Math.max(most, overload[each][w]), 0)));
  return {
    use: byWindow((w) => {
      const on = servers.map((server) => use[server][w]).filter((value) => !Number.isNaN(value));
      return on.length === 0 ? null : Number((on.reduce((sum, each) => sum + each) / on.length).toPrecision(3));
    }),
    ...(waiting.some((count) => count > 0) && { waiting }),
  };
}

/** Rows of several servers do not show how many there are. */
function readySeries({ ready, windows }: ServiceUse): Pick<ServiceRows, 'series'> {
  const values = Array.from({ length: windows.count }, (_, w) =>
    Math.round(ready.reduce((sum, row) => sum + row[w], 0)),
  );
  return new Set(values).size > 1 ? { series: { title: 'ready servers', unit: 'count', values } } : {};
}

/** The rows within `view`. Without `use`, they have only states. */
export function serviceRows(log: ServiceLog & RowSurroundings, view: Period, use?: ServiceUse): ServiceRows {
  const { service, names, outages, busiest } = log;
  const { name, nodes, zones, hasRoles } = service;
  const isInView = ({ start, end }: Period): boolean => start < view.end && end > view.start;
  if (names.length === 0) {
    const down = outages.filter(isInView).map((outage) => ({ ...outage, state: 'down' as const }));
    const all = { name, servers: 0, states: shownStates([{ ...view, state: 'ready' }, ...down], view) };
    return { name, rows: [all], all };
  }
  const spans = log.spans.map((own) => own.filter(isInView));
  const regions = nodes.map(log.regionOf);
  const regionNames = [...new Set(regions)];
  const marksByNode = new Map<NodeId, DegradedServer[]>();
  for (const mark of log.degradations)
    if ((mark.service ?? name) === name && mark.start < mark.end && isInView(mark))
      getOrCreate(marksByNode, mark.node, (): DegradedServer[] => []).push(mark);
  // A mark ends with the use of its server, and a spare machine has none.
  const marks = nodes.map((node, server) =>
    (marksByNode.get(node) ?? []).flatMap((mark) => {
      const during = spans[server].filter(({ start, end }) => start < mark.end && end > mark.start);
      if (during.length === 0) return [];
      return {
        ...mark,
        start: Math.max(mark.start, during[0].start),
        end: Math.min(mark.end, during[during.length - 1].end),
      };
    }),
  );
  const shareOne = (places: readonly string[], servers: readonly number[]): boolean =>
    new Set(servers.map((server) => places[server])).size === 1;
  const rowOf = (label: string, servers: readonly number[]): ServerRow => ({
    name: label,
    ...(shareOne(zones, servers) && { zone: zones[servers[0]] }),
    ...(regionNames.length > 1 && shareOne(regions, servers) && { region: regions[servers[0]] }),
    servers: servers.length,
    states: shownStates(
      servers.length === 1 ? spans[servers[0]] : jointStates(servers.flatMap((server) => spans[server])),
      view,
    ),
    ...degradedSpans(
      servers.flatMap((server) => marks[server]),
      view,
    ),
    ...(use?.resource !== undefined && loadOf(servers, use)),
  });
  const used = [...names.keys()].filter((server) => spans[server].length > 0);
  const has = (state: ShownState) => (server: number) => spans[server].some((span) => span.state === state);
  const failed = used.filter(has('down'));
  const degraded = used.filter((server) => marks[server].length > 0);
  const outliers = [
    ...used.filter((server) => names[server] === busiest),
    ...used.filter(has('leader')),
    ...(degraded.length <= OUTLIERS_MAX ? degraded : []),
    ...(failed.length <= OUTLIERS_MAX ? failed : []),
  ];
  const single = new Set(used.length <= SERVERS_MAX ? used : [...new Set(outliers)].slice(0, OUTLIERS_MAX));
  const zoneNames = [...new Set(zones)];
  const groups = new Map<string, number[]>();
  const places = [zones, regions].find((each) => new Set(each).size <= PLACES_MAX);
  const byPlace = (a: number, b: number): number =>
    regionNames.indexOf(regions[a]) - regionNames.indexOf(regions[b]) ||
    zoneNames.indexOf(zones[a]) - zoneNames.indexOf(zones[b]);
  for (const server of used.toSorted(byPlace)) {
    getOrCreate(groups, single.has(server) ? `server ${server}` : `place ${places?.[server]}`, (): number[] => []).push(
      server,
    );
  }
  const labelOf = (servers: readonly number[]): string =>
    servers.length === 1 ? names[servers[0]] : `${servers.length} servers`;
  return {
    name,
    ...(use?.resource !== undefined && { resource: use.resource }),
    ...(hasRoles && used.some(has('leader')) && { hasRoles: true as const }),
    rows: [...groups.values()].map((servers) => rowOf(labelOf(servers), servers)),
    all: rowOf(name, used),
    ...(use && used.length > SERVERS_MAX && readySeries(use)),
  };
}

/**
 * What one chosen run looked like, for drawing: roles and terms per node of one service, when nodes were down or
 * paused, faults, and probe outcomes. At most `LIMIT` items of each, see `coarsen.ts`; a short failure is never what
 * vanishes, at worst failures that are close together become one.
 */

import type { Role } from '../../algorithms/protocol-event.ts';
import { getOrCreate } from '../../core/get-or-create.ts';
import { type Micros, toSeconds } from '../../core/time.ts';
import type { NodeId } from '../kernel/observation.ts';
import { hasEnded, type ProcessState, watchProcesses } from '../kernel/observations/process-state.ts';
import type { Trace } from '../kernel/trace.ts';
import { placeName } from './availability/by-time.ts';
import type { ProbePlace, ProbeRun } from './availability/probe-log.ts';
import { coarsen } from './coarsen.ts';
import type { FaultRecord } from './incidents/fault-log.ts';
import type { Timeline } from './result.ts';

const LIMIT = 5000;

export interface TimelineOptions {
  /** Empty where none has a leader: faults and probes are drawn all the same. */
  readonly service: string;
  /** Names by node id. */
  readonly names: readonly string[];
  /** Nodes to draw from the start; further ones join when they speak for the service. */
  readonly nodes: readonly NodeId[];
  readonly start: Micros;
  readonly end: Micros;
}

type Span = Timeline['spans'][number];

interface OpenSpan {
  role: Role;
  term: number;
  process: ProcessState;
  /** Its replica is not to run. */
  off: boolean;
  since: Micros;
}

export function watchTimeline(
  trace: Trace,
  options: TimelineOptions,
): (places: readonly ProbePlace[], faults: readonly FaultRecord[]) => Timeline {
  const { service, names, start, end } = options;
  const states = new Map<NodeId, OpenSpan>();
  const spans: Span[] = [];
  const stateOf = (node: NodeId, time: Micros): OpenSpan => {
    const known = states.get(node);
    if (known !== undefined) return known;
    const created: OpenSpan = {
      role: 'follower',
      term: 0,
      process: 'running',
      off: false,
      since: Math.max(start, time),
    };
    states.set(node, created);
    return created;
  };
  for (const node of options.nodes) stateOf(node, start);

  const endSpan = (node: NodeId, state: OpenSpan, time: Micros): void => {
    if (time > state.since && !state.off) {
      spans.push({
        node: names[node] ?? `node ${node}`,
        state: hasEnded(state.process) ? 'down' : state.process === 'paused' ? 'paused' : state.role,
        term: state.term,
        startSeconds: toSeconds(state.since),
        endSeconds: toSeconds(Math.min(time, end)),
      });
    }
    state.since = Math.max(state.since, time);
  };

  watchProcesses(trace, service, ({ time, node, state: process }) => {
    const state = states.get(node);
    if (state === undefined) return;
    endSpan(node, state, time);
    state.process = process;
    if (hasEnded(process)) state.role = 'follower';
  });
  trace.subscribe('protocol', ({ time, service: from, node, event }) => {
    if (from !== service || event.type !== 'role') return;
    const state = stateOf(node, time);
    if (state.role === event.role && state.term === event.term) return;
    endSpan(node, state, time);
    state.role = event.role;
    state.term = event.term;
  });

  trace.subscribe('reconfiguration', ({ time, service: from, running }) => {
    if (from !== service) return;
    for (const [node, state] of states) {
      const off = !running.includes(node);
      if (off === state.off) continue;
      endSpan(node, state, time);
      state.off = off;
    }
  });

  return (places, faults) => {
    for (const [node, state] of states) endSpan(node, state, end);
    const nodes = coarsen(spans, {
      limit: LIMIT,
      lane: ({ node }) => node,
      mayVanish: ({ state }) => state !== 'down' && state !== 'paused',
      same: (a, b) => a.state === b.state && a.term === b.term,
    });
    const probes = coarsen(probeSpans(places), {
      limit: LIMIT,
      lane: ({ zone }) => zone,
      mayVanish: ({ outcome }) => outcome === 'ok',
      same: (a, b) => a.outcome === b.outcome,
    });
    const coarsenedToSeconds = Math.max(nodes.resolutionSeconds, probes.resolutionSeconds);
    return {
      service,
      nodes: [...states.keys()].map((node) => names[node] ?? `node ${node}`),
      spans: nodes.spans,
      faults: faults
        .filter((fault) => fault.end >= start && fault.start <= end)
        .slice(0, LIMIT)
        .map((fault) => ({
          fault: fault.kind,
          description: fault.title ?? fault.description,
          nodes: fault.nodes.map((node) => names[node] ?? `node ${node}`),
          startSeconds: toSeconds(fault.start),
          endSeconds: toSeconds(Math.min(fault.end, end)),
        })),
      probes: probes.spans,
      ...(coarsenedToSeconds > 0 ? { coarsenedToSeconds } : {}),
    };
  };
}

/** What the probes saw from each zone, for the timeline. A zone is shown as down while any shard is. */
function runsByZone(places: readonly ProbePlace[]): Map<string, readonly ProbeRun[]> {
  const byZone = new Map<string, ProbePlace[]>();
  for (const place of places) getOrCreate(byZone, placeName(place, places), (): ProbePlace[] => []).push(place);
  return new Map([...byZone].map(([zone, shards]) => [zone, shards.length === 1 ? shards[0].runs : overlay(shards)]));
}

function overlay(shards: readonly ProbePlace[]): ProbeRun[] {
  const [{ runs }] = shards;
  const failures = shards.flatMap((shard) => shard.runs.filter(({ outcome }) => outcome !== 'ok'));
  const result: ProbeRun[] = [];
  let covered = runs[0].start;
  const extend = (outcome: ProbeRun['outcome'], end: number): void => {
    if (end <= covered) return;
    const start = result.at(-1)?.outcome === outcome ? (result.pop() as ProbeRun).start : covered;
    result.push({ outcome, start, end });
    covered = end;
  };
  for (const { outcome, start, end } of failures.sort((a, b) => a.start - b.start)) {
    extend('ok', start);
    extend(outcome, end);
  }
  extend('ok', runs[runs.length - 1].end);
  return result;
}

const probeSpans = (places: readonly ProbePlace[]): Timeline['probes'][number][] =>
  [...runsByZone(places)].flatMap(([zone, runs]) =>
    runs.map(({ outcome, start, end }) => ({
      zone,
      outcome,
      startSeconds: toSeconds(start),
      endSeconds: toSeconds(end),
    })),
  );

/**
 * What planned changes cost: how long each took, and what happened meanwhile: requests that had no answer, downtime that
 * probes saw, and machine hours, of servers and replicas that ran in addition, or of machines that were out of service. What
 * else went wrong in that time, such as a fault, is counted as well: nobody could tell it apart.
 */
import { getOrCreate } from '../../core/get-or-create.ts';
import { HOUR, type Micros, toSeconds } from '../../core/time.ts';
import { ANSWERED, type Caller, MADE } from '../../kernel/rows.ts';
import type { Trace } from '../../kernel/trace.ts';
import { outagesOfPlace, totalWeight, weightOf } from '../availability/by-time.ts';
import type { ProbePlace } from '../availability/probe-log.ts';
import { isMeasured, observeUntil, type Period } from '../measured-requests.ts';
import { countsProbes, type ObservedClient } from '../observed-client.ts';
import type { ChangeOutcome, RunChange } from '../result.ts';

interface Entry {
  readonly what: string;
  readonly start: Micros;
  end: Micros | undefined;
  outcome: ChangeOutcome;
  waitsFor: string | undefined;
  /** Of a store with shards, each goes for itself: those that are not over. */
  readonly parts: Set<string>;
  /** Machines that it takes now, by part. */
  readonly machines: Map<string, number>;
  machineTime: number;
  countedUntil: Micros;
  made: number;
  answered: number;
}

const OVER: Readonly<Record<string, ChangeOutcome>> = {
  done: 'done',
  over: 'done',
  'rolled-back': 'rolled back',
  superseded: 'superseded',
  'given-up': 'given up',
};

/** To be asked once, with what the probes saw. By name, see `plannedChanges`. */
export function watchCosts(
  trace: Trace,
  clients: readonly ObservedClient[],
  period: Period,
): (places: readonly ProbePlace[]) => Readonly<Record<string, RunChange>> {
  const entries = new Map<string, Entry>();
  /** Second servers that run, by pool and machine; and machines that are out, by maintenance. */
  const seconds = new Map<string, Set<number>>();
  const out = new Map<string, Set<number>>();

  function begin(id: string, what: string, time: Micros, part: string): void {
    const entry = getOrCreate(entries, id, () => ({
      ...{ what, start: time, end: undefined, outcome: 'not over' as const, waitsFor: undefined },
      ...{ parts: new Set<string>(), machines: new Map<string, number>(), machineTime: 0, countedUntil: time },
      ...{ made: 0, answered: 0 },
    }));
    entry.parts.add(part);
  }

  /** `machines`: that it takes from now on. */
  function count(id: string, time: Micros, part: string, machines: number): void {
    const entry = entries.get(id);
    if (entry === undefined || entry.end !== undefined) return;
    entry.machineTime += Math.max(0, ...entry.machines.values()) * (time - entry.countedUntil);
    entry.countedUntil = time;
    entry.machines.set(part, machines);
  }

  /** `change`: of an observation. */
  function step(id: string, time: Micros, part: string, change: string, waitsFor: string | undefined): void {
    const entry = entries.get(id);
    if (entry === undefined || entry.end !== undefined) return;
    entry.waitsFor = waitsFor;
    if (OVER[change] === undefined) return;
    entry.parts.delete(part);
    if (entry.parts.size > 0) return;
    count(id, time, part, 0);
    entry.end = time;
    entry.outcome = OVER[change];
  }

  const within = observeUntil(trace, period.end);
  within.subscribe('maintenance', ({ time, name, ...observation }) => {
    const { node, change } = observation;
    if (change === 'begun') begin(name, `maintenance ${name}`, time, name);
    if (node === undefined) {
      step(name, time, name, change, change === 'waiting' ? observation.detail : undefined);
      return;
    }
    const machines = getOrCreate(out, name, () => new Set<number>());
    if (change === 'done') machines.delete(node);
    else machines.add(node);
    step(name, time, name, change === 'done' ? 'on' : change, undefined);
    count(name, time, name, machines.size);
  });
  within.subscribe('release', ({ time, service, release, change, detail }) => {
    const id = `${service}.release-${release}`;
    if (change === 'begun') {
      begin(id, `release ${release} of ${service}`, time, service);
      count(id, time, service, seconds.get(service)?.size ?? 0);
    }
    step(id, time, service, change, change === 'stalled' ? detail : undefined);
  });
  within.subscribe('instance', ({ time, service, node, second, change }) => {
    if (second !== true) return;
    const machines = getOrCreate(seconds, service, () => new Set<number>());
    if (change === 'stopped') machines.delete(node);
    else machines.add(node);
    for (const [id, { end }] of entries) {
      if (end === undefined && id.startsWith(`${service}.release-`)) count(id, time, service, machines.size);
    }
  });
  within.subscribe('reconfiguration', ({ time, service, order, change, detail, surplus }) => {
    const [store] = service.split('/');
    const id = `${store}.run-on-${order}`;
    if (change === 'begun') begin(id, `order ${order} to ${store}`, time, service);
    count(id, time, service, surplus);
    step(id, time, service, change, change === 'waiting' ? detail : undefined);
  });

  const probesToo = countsProbes(clients);
  const counts = trace.operations.bySubject(({ probe }: Caller) => !probe || probesToo);
  trace.operations.take(({ count: rows, subjects, changes, madeAt }) => {
    if (entries.size === 0) return;
    for (let i = 0; i < rows; i++) {
      if (changes[i] > ANSWERED || !counts.get(subjects[i]) || !isMeasured(period, madeAt[i])) continue;
      for (const entry of entries.values()) {
        if (madeAt[i] < entry.start || (entry.end !== undefined && madeAt[i] >= entry.end)) continue;
        if (changes[i] === MADE) entry.made++;
        else entry.answered++;
      }
    }
  });
  trace.subscribe('skip', ({ time, credits }) => {
    for (const entry of entries.values()) {
      if (time < entry.start || entry.end !== undefined) continue;
      for (const { probe, count: credited } of credits) {
        if (probe && !probesToo) continue;
        entry.made += credited;
        entry.answered += credited;
      }
    }
  });

  return (places) => {
    trace.operations.flush();
    const changes: Record<string, RunChange> = {};
    for (const [id, entry] of entries) {
      const { what, start, outcome, waitsFor, made, answered } = entry;
      const end = entry.end ?? period.end;
      if (entry.end === undefined) count(id, end, '', 0);
      changes[id] = {
        ...{ what, outcome, startSeconds: toSeconds(start), seconds: toSeconds(end - start) },
        ...(waitsFor === undefined ? {} : { waitsFor }),
        ...{ requests: made, lostRequests: made - answered, machineHours: entry.machineTime / HOUR },
        ...(places.length === 0 ? {} : { downSeconds: toSeconds(downtimeWithin(places, start, end)) }),
      };
    }
    return changes;
  };
}

/** The mean over the places that writes are probed from. */
function downtimeWithin(places: readonly ProbePlace[], start: Micros, end: Micros): Micros {
  let down = 0;
  for (const place of places) {
    for (const outage of outagesOfPlace(place)) {
      down += weightOf(place) * Math.max(0, Math.min(end, outage.end) - Math.max(start, outage.start));
    }
  }
  return down / totalWeight(places);
}

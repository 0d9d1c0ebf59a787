/**
 * What planned changes cost: how long each took, and what happened meanwhile: requests that had no answer, downtime that
 * probes saw, and machine hours, of servers and replicas that ran in addition, or of machines that were out of service. What
 * else went wrong in that time, such as a fault, is counted as well.
 *
 * Failures of a bad version are the exception: they are charged to its release alone, also after that release is over.
 */
import { getOrCreate } from '../../core/get-or-create.ts';
import { HOUR, type Micros, toSeconds } from '../../core/time.ts';
import { ANSWERED, type Caller, INVOKED } from '../../kernel/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import { outagesOfPlace, type Stretch, totalWeight, weightOf } from '../availability/by-time.ts';
import type { ProbePlace } from '../availability/probe-log.ts';
import type { Blame } from '../causes/attribute-failure.ts';
import type { CauseWatch } from '../causes/watch-causes.ts';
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

/** The machines of a pool with a first server, with a second one, and with both. Only the last have a server in addition. */
type Surplus = Readonly<Record<'first' | 'second' | 'doubled', Set<number>>>;

const isDuring = ({ start, end }: Entry, time: Micros): boolean => time >= start && (end === undefined || time < end);

/** The name of the release that a failure is charged to. */
const releaseOf = ({ cause, source }: Blame): string | undefined => (cause === 'release' ? source?.change : undefined);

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
  causes?: CauseWatch,
): (places: readonly ProbePlace[]) => Readonly<Record<string, RunChange>> {
  const entries = new Map<string, Entry>();
  const surplus = new Map<string, Surplus>();
  /** Machines that are out, by maintenance. */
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
      count(id, time, service, surplus.get(service)?.doubled.size ?? 0);
    }
    step(id, time, service, change, change === 'stalled' ? detail : undefined);
  });
  within.subscribe('instance', ({ time, service, node, second, change }) => {
    const pool = getOrCreate(
      surplus,
      service,
      (): Surplus => ({ first: new Set(), second: new Set(), doubled: new Set() }),
    );
    const slots = second === true ? pool.second : pool.first;
    if (change === 'stopped') slots.delete(node);
    else slots.add(node);
    if (pool.first.has(node) && pool.second.has(node)) pool.doubled.add(node);
    else pool.doubled.delete(node);
    for (const [id, { end }] of entries) {
      if (end === undefined && id.startsWith(`${service}.release-`)) count(id, time, service, pool.doubled.size);
    }
  });
  within.subscribe('reconfiguration', ({ time, service, order, change, detail, surplus: replicas }) => {
    const [store] = service.split('/');
    const id = `${store}.run-on-${order}`;
    if (change === 'begun') begin(id, `order ${order} to ${store}`, time, service);
    count(id, time, service, replicas);
    step(id, time, service, change, change === 'waiting' ? detail : undefined);
  });

  const probesToo = countsProbes(clients);
  const callers = trace.operations.bySubject((caller: Caller) => (!caller.probe || probesToo ? caller : undefined));
  /** The requests made at the latest instant. They are counted when it has passed, since a change may yet begin or end at it. */
  const latest = { time: 0, made: 0 };
  function countLatest(): void {
    for (const entry of entries.values()) if (isDuring(entry, latest.time)) entry.made += latest.made;
    latest.made = 0;
  }
  trace.operations.take(({ count: rows, subjects, changes, madeAt }) => {
    for (let i = 0; i < rows; i++) {
      const caller = callers.get(subjects[i]);
      if (caller === undefined || !isMeasured(period, madeAt[i])) continue;
      if (changes[i] === INVOKED) {
        if (madeAt[i] !== latest.time) countLatest();
        latest.time = madeAt[i];
        latest.made++;
        continue;
      }
      if (changes[i] !== ANSWERED) continue;
      for (const entry of entries.values()) if (isDuring(entry, madeAt[i])) entry.answered++;
    }
  });
  causes?.onLost((blame, madeAt, lost) => {
    const culprit = entries.get(releaseOf(blame) ?? '');
    if (culprit === undefined) return;
    for (const entry of entries.values()) if (isDuring(entry, madeAt)) entry.made -= lost;
    culprit.made += lost;
  });
  // A change begins and ends only between two segments.
  trace.subscribe('extrapolation', ({ from, requests }) => {
    for (const entry of entries.values()) {
      if (!isDuring(entry, from)) continue;
      for (const { caller, answered, failures } of requests) {
        if (caller.probe && !probesToo) continue;
        entry.made += failures.reduce((made, { count: failed }) => made + failed, answered);
        entry.answered += answered;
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
    countLatest();
    const changes: Record<string, RunChange> = {};
    for (const [id, entry] of entries) {
      const { what, start, outcome, waitsFor, made, answered } = entry;
      const end = entry.end ?? period.end;
      if (entry.end === undefined) count(id, end, '', 0);
      changes[id] = {
        ...{ what, outcome, startSeconds: toSeconds(start), seconds: toSeconds(end - start) },
        ...(waitsFor === undefined ? {} : { waitsFor }),
        ...{ requests: made, lostRequests: made - answered, machineHours: entry.machineTime / HOUR },
        ...(places.length === 0 ? {} : { downSeconds: toSeconds(downtimeOf(id, { start, end }, places, causes)) }),
      };
    }
    return changes;
  };
}

/** The mean over the places that writes are probed from. */
function downtimeOf(
  change: string,
  during: Stretch,
  places: readonly ProbePlace[],
  causes: CauseWatch | undefined,
): Micros {
  const overlap = ({ start, end }: Stretch): Micros =>
    Math.max(0, Math.min(end, during.end) - Math.max(start, during.start));
  let down = 0;
  for (const place of places) {
    let here = 0;
    for (const outage of outagesOfPlace(place)) here += overlap(outage);
    for (const stretch of causes?.probesFrom(place.node) ?? []) {
      const release = releaseOf(stretch);
      if (release !== undefined) here -= overlap(stretch);
      if (release === change) here += stretch.end - stretch.start;
    }
    down += weightOf(place) * here;
  }
  return down / totalWeight(places);
}

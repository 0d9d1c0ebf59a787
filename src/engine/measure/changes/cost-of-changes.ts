/**
 * What planned changes cost: how long each took, and what happened meanwhile: requests that had no answer, downtime that
 * probes saw, and machine hours, of servers and replicas that ran in addition, or of machines that were out of service. What
 * else went wrong in that time, such as a fault, is counted as well.
 *
 * Failures of a bad version are the exception: they are charged to its release alone, also after that release is over. So are
 * its old servers, until they have stopped or the next release of the pool begins.
 */
import { firstIndex } from '../../../core/first-index.ts';
import { getOrCreate } from '../../../core/get-or-create.ts';
import { HOUR, type Micros, toSeconds } from '../../../core/time.ts';
import { ANSWERED, type Caller, INVOKED } from '../../kernel/observations/observation-columns.ts';
import type { Trace } from '../../kernel/trace.ts';
import { outagesOfPlace, type Stretch, totalWeight, weightOf } from '../availability/by-time.ts';
import type { ProbePlace } from '../availability/probe-log.ts';
import type { Blame } from '../causes/inquiry.ts';
import type { CauseWatch } from '../causes/watch-causes.ts';
import { isMeasured, observeUntil, type Period } from '../measured-requests.ts';
import { countsProbes, type ObservedClient } from '../observed-client.ts';
import type { ChangeOutcome, RunChange } from '../result.ts';
import { countOccurrences, watchSeries } from './series-log.ts';

interface Entry {
  readonly what: string;
  /** When it was in progress, in order; the last one ends at Infinity while it is. A series has one for each occurrence. */
  readonly stretches: { readonly start: Micros; end: Micros }[];
  outcome: ChangeOutcome;
  waitsFor: string | undefined;
  /** The shards of a store change independently. These are the ones that have not finished. */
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

/** Looks from the end, since the times that are asked for are recent. */
function isDuring({ stretches }: Entry, time: Micros): boolean {
  for (let i = stretches.length - 1; i >= 0 && time < stretches[i].end; i--)
    if (time >= stretches[i].start) return true;
  return false;
}

const isOpen = (entry: Entry | undefined): entry is Entry => entry?.stretches.at(-1)?.end === Number.POSITIVE_INFINITY;

const newEntry = (what: string): Entry => ({
  what,
  stretches: [],
  outcome: 'done',
  waitsFor: undefined,
  parts: new Set(),
  machines: new Map(),
  machineTime: 0,
  countedUntil: 0,
  made: 0,
  answered: 0,
});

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
  /** By pool: the release that is charged for its extra servers. */
  const charged = new Map<string, string>();
  /** Machines that are out, by maintenance. */
  const out = new Map<string, Set<number>>();

  function begin(id: string, what: string, time: Micros, part: string): void {
    const entry: Entry = getOrCreate(entries, id, () => newEntry(what));
    entry.parts.add(part);
    if (entry.stretches.at(-1)?.end === Number.POSITIVE_INFINITY) return;
    entry.stretches.push({ start: time, end: Number.POSITIVE_INFINITY });
    entry.outcome = 'not over';
    entry.countedUntil = time;
  }

  /** `machines`: that it takes from now on. */
  function count(id: string, time: Micros, part: string, machines: number): void {
    const entry = entries.get(id);
    if (entry === undefined) return;
    entry.machineTime += Math.max(0, ...entry.machines.values()) * (time - entry.countedUntil);
    entry.countedUntil = time;
    entry.machines.set(part, machines);
  }

  /** `change`: of an observation. */
  function step(id: string, time: Micros, part: string, change: string, waitsFor: string | undefined): void {
    const entry = entries.get(id);
    if (!isOpen(entry)) return;
    entry.waitsFor = waitsFor;
    if (OVER[change] === undefined) return;
    entry.parts.delete(part);
    if (entry.parts.size > 0) return;
    count(id, time, part, 0);
    entry.machines.clear();
    entry.stretches[entry.stretches.length - 1].end = time;
    entry.outcome = OVER[change];
  }

  const chargeRelease = (pool: string, time: Micros, servers: number): void =>
    count(charged.get(pool) ?? '', time, pool, servers);

  const within = observeUntil(trace, period.end);
  const series = watchSeries(within, period.end);
  within.subscribe('series', ({ id, what }) => getOrCreate(entries, id, () => newEntry(what)));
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
    const id = series.ofRelease(service, release)?.id ?? `${service}.release-${release}`;
    // An operator may roll back a release that was complete.
    if (change === 'begun' || change === 'failed') {
      chargeRelease(service, time, 0);
      begin(id, `release ${release} of ${service}`, time, service);
      charged.set(service, id);
    }
    step(id, time, service, change, change === 'stalled' ? detail : undefined);
    chargeRelease(service, time, surplus.get(service)?.doubled.size ?? 0);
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
    chargeRelease(service, time, pool.doubled.size);
  });
  within.subscribe('reconfiguration', ({ time, service, order, change, detail, surplus: replicas }) => {
    const [store] = service.split('/');
    const id = `${store}.run-on-${order}`;
    if (change === 'begun') begin(id, `order ${order} to ${store}`, time, service);
    if (isOpen(entries.get(id))) count(id, time, service, replicas);
    step(id, time, service, change, change === 'waiting' ? detail : undefined);
  });

  const finishCounting = countRequests(trace, entries, clients, period, causes);

  return (places) => {
    finishCounting();
    const changes: Record<string, RunChange> = {};
    for (const [id, entry] of entries) {
      const { what, waitsFor, made, answered } = entry;
      count(id, period.end, '', 0);
      const stretches = entry.stretches.map(({ start, end }) => ({ start, end: Math.min(end, period.end) }));
      const length = stretches.reduce((sum, { start, end }) => sum + end - start, 0);
      const record = series.all.get(id);
      // A series is as planned unless its last occurrence is blocked. Its counts tell the rest.
      const outcome = record === undefined || waitsFor !== undefined ? entry.outcome : 'done';
      changes[id] = {
        what,
        outcome,
        startSeconds: toSeconds(stretches[0]?.start ?? 0),
        seconds: toSeconds(length),
        ...(record === undefined ? {} : { occurrences: countOccurrences(record) }),
        ...(waitsFor === undefined ? {} : { waitsFor }),
        requests: made,
        lostRequests: made - answered,
        machineHours: entry.machineTime / HOUR,
        ...(places.length === 0 ? {} : { downSeconds: toSeconds(downtimeOf(id, stretches, places, causes)) }),
      };
    }
    return changes;
  };
}

/** Counts the requests that are made and answered during each change. The returned function completes the counts. */
function countRequests(
  trace: Trace,
  entries: ReadonlyMap<string, Entry>,
  clients: readonly ObservedClient[],
  period: Period,
  causes: CauseWatch | undefined,
): () => void {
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
      if (!isDuring(entry, time)) continue;
      for (const { probe, count } of credits) {
        if (probe && !probesToo) continue;
        entry.made += count;
        entry.answered += count;
      }
    }
  });

  return () => {
    trace.operations.flush();
    countLatest();
  };
}

/** The mean over the places that writes are probed from. */
function downtimeOf(
  change: string,
  during: readonly Stretch[],
  places: readonly ProbePlace[],
  causes: CauseWatch | undefined,
): Micros {
  const overlap = ({ start, end }: Stretch): Micros => {
    let sum = 0;
    for (let i = firstIndex(during, (each) => each.end > start); i < during.length && during[i].start < end; i++) {
      sum += Math.min(end, during[i].end) - Math.max(start, during[i].start);
    }
    return sum;
  };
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

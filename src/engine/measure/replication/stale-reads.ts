/** Counts the stale reads of any store, from what its clients and the servers that call it have written and read. */
import { getOrCreate } from '../../../core/get-or-create.ts';
import { type Micros, SECOND, toSeconds } from '../../../core/time.ts';
import type { ServerReadObservation } from '../../kernel/observations/store-data.ts';
import type { Trace } from '../../kernel/trace.ts';
import { sum } from '../aggregate-runs.ts';
import type { TimedEvents } from '../harm-log.ts';
import { isMeasured } from '../measured-requests.ts';
import { hasMade, type KeyWrites, type OlderWrites, type WrittenKeys } from './key-writes.ts';
import type { StoreFigures } from './store-metrics.ts';
import type { WatchedStore } from './watch-stores.ts';

export interface Staleness {
  /** How many it missed; 0 for a fresh read. */
  readonly versions: number;
  /** How long before the read the first of them had been acknowledged. */
  readonly time: Micros;
}

const FRESH: Staleness = { versions: 0, time: 0 };
/** A fast-forward samples no sooner than this after a fault, so the old values that the fault has left are further behind. */
const FAR_BEHIND: Micros = SECOND;

/**
 * How far a read is behind: a write that began after the one that it found had ended, and that was acknowledged before the read began, is a
 * *version* that it missed. Writes that are, or may be, concurrent with the read do not count.  Source: k-staleness and t-visibility, Bailis
 * et al., VLDB 2012.
 */
export function stalenessOf(writes: KeyWrites, found: unknown, invokedAt: Micros, older?: OlderWrites): Staleness {
  let at = writes.length - 1;
  while (at >= 0 && !hasMade(writes[at], found)) at--;
  if (at < 0) return missedAfter(lastEndAmong(older, found), writes, invokedAt, older);
  const source = writes[at];
  const staleness = missedAfter(source.endedAt, writes, invokedAt);
  // A write whose value is its id is the only one with that value.
  if (staleness.versions === 0 || hasMade(source, source.id)) return staleness;
  // Deletions and scripts repeat values, and a write that began earlier may have taken effect later.
  const endedAt = writes.reduce(
    (last, write) => (hasMade(write, found) ? Math.max(last, write.endedAt) : last),
    source.endedAt,
  );
  return missedAfter(endedAt, writes, invokedAt);
}

function missedAfter(endedAt: Micros, writes: KeyWrites, invokedAt: Micros, older?: OlderWrites): Staleness {
  let versions = 0;
  let first = invokedAt;
  for (let i = writes.length - 1; i >= 0 && writes[i].invokedAt > endedAt; i--) {
    if (writes[i].endedAt < invokedAt) versions += writes[i].count ?? 1;
    first = Math.min(first, writes[i].endedAt);
  }
  if (older !== undefined) {
    for (let i = older.f.length - 1; i >= 0 && older.invokedAt[i] > endedAt; i--) {
      if (older.endedAt[i] < invokedAt) versions++;
      first = Math.min(first, older.endedAt[i]);
    }
  }
  return versions === 0 ? FRESH : { versions, time: invokedAt - first };
}

const lastEndAmong = (older: OlderWrites | undefined, found: unknown): Micros =>
  older?.endedAt[lastThatMade(older, found)] ?? Number.NEGATIVE_INFINITY;

const lastThatMade = ({ value }: OlderWrites, found: unknown): number =>
  Array.isArray(found) ? value.findLastIndex((written) => found.includes(written)) : value.lastIndexOf(found);

export interface StaleReads {
  /** The largest staleness so far. */
  mostBehind(): Micros;
  /** To be called once, at the end of the run. */
  figures(): StoreFigures;
}

/** `services`: the names under which the store is called. */
export function watchStaleReads(
  trace: Trace,
  { name, period, steady, left, harms, mayReadStale }: WatchedStore,
  services: ReadonlySet<string>,
  written: WrittenKeys,
): StaleReads {
  const seen = { reads: 0, stale: 0, versions: 0, time: 0 };
  const series = harms?.of(`stores.${name}.staleReads`);
  const origin = { service: name, cause: '' };
  /** By steady state. Skipped reads are stale as often as the simulated reads of their state. */
  const states = new Map<string, { reads: number; stale: number; skipped: number; skippedTimes?: TimedEvents }>();
  const inState = (state: string) =>
    getOrCreate(states, state, () => ({ reads: 0, stale: 0, skipped: 0, skippedTimes: series?.undecidedEvents() }));
  let restoredUpTo: Micros | undefined;
  const extrapolated = { reads: 0, stale: 0, farBehind: 0 };
  const samplers = trace.watchersOf('judged-read');

  const judge = (key: string, found: unknown, invokedAt: Micros): Staleness => {
    const staleness = stalenessOf(written.of(key), found, invokedAt, written.older(key));
    if (staleness.versions === 0 || !written.canJudge(key, found, invokedAt)) return FRESH;
    if (found !== null || restoredUpTo === undefined) return staleness;
    // A restore gives the replicas no values, so an empty key stands for its value in the backup.
    const sinceBackup = missedAfter(restoredUpTo, written.of(key), invokedAt, written.older(key));
    return sinceBackup.versions < staleness.versions ? sinceBackup : staleness;
  };
  const read = ({ time: now, service, key, value, invokedAt }: Omit<ServerReadObservation, 'kind'>): void => {
    if (!services.has(service)) return;
    const { versions, time } = judge(key, value, invokedAt);
    if (samplers.length > 0) {
      const farBehind = Number(time > FAR_BEHIND);
      trace.publishUnordered({
        kind: 'judged-read',
        time: now,
        service: name,
        reads: 1,
        stale: Number(versions > 0),
        farBehind,
      });
    }
    if (!isMeasured(period, invokedAt)) return;
    const state = steady?.present === undefined ? undefined : inState(steady.present);
    seen.reads++;
    if (state !== undefined) state.reads++;
    if (versions === 0) return;
    seen.stale++;
    series?.add(invokedAt, 1, origin);
    if (state !== undefined) state.stale++;
    seen.versions = Math.max(seen.versions, versions);
    seen.time = Math.max(seen.time, time);
  };
  trace.subscribe('operation', (operation) => operation.f === 'read' && operation.type === 'ok' && read(operation));
  // Each calling service has its own keys. If it writes none, its reads say nothing about staleness.
  const writers = new Set<string | undefined>();
  trace.subscribe('server-write', ({ service, caller }) => services.has(service) && writers.add(caller));
  trace.subscribe('server-read', (observation) => writers.has(observation.caller) && read(observation));
  trace.subscribe('data-restored', ({ service, point }) => {
    if (service === name) restoredUpTo = point;
  });
  trace.subscribe('skip', ({ from, time, state, credits }) => {
    if (state === '') return;
    for (const { service, f, count } of credits) {
      if (f !== 'read' || !services.has(service)) continue;
      const counts = inState(state);
      counts.skipped += count;
      counts.skippedTimes?.add(from, time, count);
    }
  });
  trace.subscribe('extrapolated-reads', ({ from, time, service, reads, stale, farBehind }) => {
    if (service !== name || time <= period.start) return;
    extrapolated.reads += reads;
    extrapolated.stale += stale;
    extrapolated.farBehind += farBehind;
    series?.addOver(from, time, stale, origin);
  });

  const staleShare = (): StoreFigures => {
    // A lost or missed write leaves its key stale until the next write, and extrapolated writes reach no key.
    const keepsOldValues = extrapolated.farBehind > 0 || (left !== undefined && seen.time > FAR_BEHIND);
    if (extrapolated.reads > 0 && keepsOldValues) return {};
    let reads = seen.reads + extrapolated.reads;
    let stale = seen.stale + extrapolated.stale;
    for (const state of states.values()) {
      reads += state.skipped;
      if (state.reads === 0) continue;
      stale += (state.skipped * state.stale) / state.reads;
      if (state.skippedTimes !== undefined) series?.addShare(state.skippedTimes, state.stale / state.reads, origin);
    }
    return { reads, staleReads: stale / reads, ...staleSampling() };
  };
  const staleSampling = (): StoreFigures => {
    const sampled = [...states.values()].filter(({ reads, skipped }) => reads > 0 && skipped > 0);
    if (!sampled.some(({ stale }) => stale > 0 || mayReadStale)) return {};
    const total = (of: (state: (typeof sampled)[number], weight: number) => number): number =>
      sum(sampled.map((state) => of(state, state.skipped / state.reads)));
    return {
      staleSampling: {
        sampled: total(({ reads }) => reads),
        weight: total(({ skipped }, weight) => skipped * weight) / total(({ skipped }) => skipped),
        variance: total(({ stale }, weight) => stale * weight * weight),
      },
    };
  };
  return {
    mostBehind: () => seen.time,
    figures: () =>
      seen.reads === 0
        ? {}
        : {
            ...staleShare(),
            versionsBehind: Math.round(seen.versions),
            secondsBehind: toSeconds(seen.time),
          },
  };
}

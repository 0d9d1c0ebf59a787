/**
 * Cuts one outage of one place into pieces, each with one cause; the pieces tile the outage.
 *
 * A moment is charged to what stood in the way of writes then: the condition of the service (`leadership.ts`), else a
 * cut between the caller and the leader. Where neither did and probes failed all the same:
 * - within `grace` (the probe's timeout + its interval) after such a condition: to that condition, since callers are
 *   still finding the new leader;
 * - before the first condition of the outage, if that follows within `grace`: to that one, since the probe was in
 *   flight when the condition began, unless a degrading fault had already held it up;
 * - else to `access denied` if the service denied probes;
 * - else, for a probe that keeps to its replicas, to the fault that has taken the one that it asked;
 * - else to a degrading fault that had begun by then (ties: `causes.ts`);
 * - else to the condition before it in this outage, however long ago;
 * - else `overload` if requests were refused, or `slow response` if the probe's timeout is short, or `unknown`.
 *
 * Probes that call a service carry evidence of why they failed (`causes/`). An outage of such probes is cut by that alone.
 */

import { firstIndex } from '../../../core/first-index.ts';
import type { Micros } from '../../../core/time.ts';
import type { NodeId } from '../../kernel/observation.ts';
import type { Stretch } from '../availability/by-time.ts';
import type { FaultSource } from '../causes/fault-sources.ts';
import type { Blame } from '../causes/inquiry.ts';
import type { BlamedStretch } from '../causes/watch-causes.ts';
import type { RepairPhases } from '../result.ts';
import type { Cause } from './causes.ts';
import { HELD_UP } from './causes.ts';
import type { Episode } from './episodes.ts';
import type { FaultLog, FaultRecord, Refusals } from './fault-log.ts';
import { type Condition, conditionAt } from './health.ts';
import { blameBandwidthShortage, blameCpuShortage } from './shortages.ts';

export interface Piece extends Stretch {
  readonly cause: Cause;
  readonly episode?: Episode;
  readonly fault?: FaultRecord;
  /** What the health of the service names as the source, if anything. */
  readonly named?: FaultSource;
}

export interface BlamedPiece extends Piece, Blame {}

export interface PlaceContext {
  readonly conditions: readonly Condition[];
  /** The periods in which the place's machine was cut off. */
  readonly cuts: readonly Condition[];
  readonly faults: FaultLog;
  /** The voters and the place's machine: whose faults matter. */
  readonly nodes: ReadonlySet<NodeId>;
  readonly grace: Micros;
  /** The cause where nothing else explains a failed probe. */
  readonly otherwise: Cause;
  readonly refusals: Refusals | undefined;
  /** With repair rules: the repair phases that the service's machines were in meanwhile. */
  readonly waited?: (piece: BlamedPiece) => RepairPhases;
  /** The failed probes whose evidence has been attributed, disjoint and in order. */
  readonly known: readonly BlamedStretch[];
  /** The same for a store's probes that keep to their replicas. It explains only what the store's conditions do not. */
  readonly kept?: readonly BlamedStretch[];
  /** When probes failed while a machine of the service had no free core, ascending. */
  readonly cpuShortages: readonly Micros[];
  /** The same for a lack of bandwidth. */
  readonly bandwidthShortages?: readonly Micros[];
  /** Adds the probed service and the fault source to a piece that its conditions explain. */
  readonly blame: (piece: Piece) => BlamedPiece;
}

export function attributeOutage(outage: Stretch, context: PlaceContext): BlamedPiece[] {
  const { known, cpuShortages, bandwidthShortages = [], grace, blame } = context;
  const pieces: BlamedPiece[] = [];
  for (
    let i = firstIndex(known, ({ end }) => end > outage.start);
    i < known.length && known[i].start < outage.end;
    i++
  ) {
    // Time that no attributed probe covers goes to the probe before it.
    const next = known[i + 1]?.start ?? outage.end;
    pieces.push({ ...known[i], start: pieces.at(-1)?.end ?? outage.start, end: Math.min(next, outage.end) });
  }
  if (pieces.length > 0) return pieces;
  return byConditions(outage, context)
    .map((piece) => blameBandwidthShortage(piece, bandwidthShortages, grace))
    .map((piece) => blame(blameCpuShortage(piece, cpuShortages, grace)));
}

function byConditions({ start, end }: Stretch, context: PlaceContext): Piece[] {
  const { grace } = context;
  const blocked = blockedPieces(start - grace, end + grace, context);
  const pieces: Piece[] = [];
  let before: Piece | undefined;
  let at = start;
  for (const next of [...blocked, undefined]) {
    if (next !== undefined && next.end <= start) {
      before = next;
      continue;
    }
    const until = Math.min(next?.start ?? end, end);
    if (until > at) pieces.push(...fillGap({ start: at, end: until }, before, next, context));
    if (next === undefined || next.start >= end) break;
    const piece = { ...next, start: Math.max(next.start, start), end: Math.min(next.end, end) };
    pieces.push(piece);
    before = next;
    at = piece.end;
  }
  return pieces;
}

/** A stretch in which nothing known stood in the way, after `before` and before `next`. */
function fillGap(gap: Stretch, before: Piece | undefined, next: Piece | undefined, context: PlaceContext): Piece[] {
  const { grace, faults, nodes } = context;
  const pieces: Piece[] = [];
  let { start } = gap;
  if (before !== undefined && before.end + grace > start) {
    const end = Math.min(before.end + grace, gap.end);
    pieces.push({ ...before, start, end });
    start = end;
  } else if (before === undefined && next !== undefined && next.start - grace <= start) {
    // A probe that a fault had already held up was not merely in flight when the condition began.
    const earlier = gap.end - start > HELD_UP ? faults.degradation(start, gap.end - HELD_UP, nodes) : undefined;
    const isEarlier = earlier !== undefined && !earlier.fault.isMild && earlier.fault !== next.fault;
    return [{ ...(isEarlier ? earlier : next), start, end: gap.end }];
  }
  let previous = before;
  while (start < gap.end) {
    const piece = unexplainedFrom(start, gap.end, previous, context);
    pieces.push(piece);
    previous = piece;
    start = piece.end;
  }
  return pieces;
}

/**
 * The first piece of a stretch that no condition explains. A degrading fault explains only the probes that were in flight when it began,
 * or came later, so the piece ends before the next one. The fault that already has the blame keeps it for as long as it lasts.
 */
function unexplainedFrom(start: Micros, end: Micros, before: Piece | undefined, context: PlaceContext): Piece {
  const { faults, nodes, grace } = context;
  const degradation = faults.degradation(start, Math.min(end, start + grace), nodes);
  const later = faults.faults[firstIndex(faults.faults, (fault) => fault.start > start + grace)];
  const holdsUntil = degradation === undefined || degradation.fault.isMild ? start : degradation.fault.end;
  const rest = { start, end: later === undefined ? end : Math.min(end, Math.max(later.start - grace, holdsUntil + 1)) };
  if (refusedWithin(rest, context, 'denied')) return { ...rest, cause: 'access denied' };
  const { kept = [] } = context;
  const own = kept[firstIndex(kept, (probes) => probes.end > start)];
  if (own !== undefined && own.start < rest.end) return { ...rest, cause: own.cause, named: own.source };
  if (degradation?.fault.isMild && refusedWithin(rest, context, 'overload')) return { ...rest, cause: 'overload' };
  if (degradation !== undefined) return { ...rest, ...degradation };
  if (before !== undefined) return { ...before, ...rest };
  return { ...rest, cause: refusedWithin(rest, context, 'overload') ? 'overload' : context.otherwise };
}

function refusedWithin({ start, end }: Stretch, { refusals, grace }: PlaceContext, reason: keyof Refusals): boolean {
  const times = refusals?.[reason] ?? [];
  const last = conditionAt(times, end + grace);
  return last >= 0 && times[last].time >= start;
}

/** What stood in the way within [from, to]: the service's condition first, else the cut of this caller. */
function blockedPieces(from: Micros, to: Micros, context: PlaceContext): Piece[] {
  const { conditions, cuts, faults, nodes } = context;
  const times = [from];
  for (const changes of [conditions, cuts]) {
    for (let i = conditionAt(changes, from) + 1; i < changes.length && changes[i].time < to; i++)
      times.push(changes[i].time);
  }
  times.sort((a, b) => a - b);
  const pieces: Piece[] = [];
  for (let i = 0; i < times.length; i++) {
    const start = times[i];
    const end = times[i + 1] ?? to;
    if (end <= start) continue;
    const condition = conditions[conditionAt(conditions, start)];
    const cut = cuts[conditionAt(cuts, start)];
    // A partition that only degrades the service matters less than the one that cuts this caller off.
    const isCutWorse = condition?.state === 'degraded' && condition.cause === cut?.cause;
    const { cause, episode, time: began } = condition?.cause === undefined || isCutWorse ? (cut ?? {}) : condition;
    if (cause === undefined) continue;
    // A service that is only degraded does not explain why it denies the probes.
    if (condition?.state === 'degraded' && cut?.cause === undefined && refusedWithin({ start, end }, context, 'denied'))
      continue;
    const named = condition?.source;
    const active = named === undefined && episode === undefined ? faults.behind(cause, began, start, nodes) : undefined;
    // If the cause outlasts its fault, another one may be what keeps it up.
    if (active !== undefined && active.end < end && faults.behind(cause, began, active.end, nodes) !== undefined)
      times.splice(i + 1, 0, active.end);
    pieces.push({ start, end: times[i + 1] ?? to, cause, episode, fault: episode?.trigger ?? active, named });
  }
  return pieces;
}

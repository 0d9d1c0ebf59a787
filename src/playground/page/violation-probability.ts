/**
 * The curve behind "when was it lost?": for points in time, the share of branches reseeded there that violate the same
 * property.
 */
import type { Micros } from '../../core/time.ts';
import type { ViolatedInvariant } from '../engine/run-overview.ts';
import type { Engine } from './engine-client.ts';

export interface ProbabilityPoint {
  readonly event: number;
  readonly time: Micros;
  readonly broken: number;
  readonly runs: number;
}

export interface ViolationProbability {
  readonly property: string;
  /** In order of time. */
  readonly points: readonly ProbabilityPoint[];
  readonly isDone: boolean;
}

/** Moments that are asked about at first, by the number of events. */
const POINTS = 24;
/** Branches of each moment: a first look, then more until the curve stands still. */
const RUNS = [4, 10, 20, 40, 60];
/** After each look, so many moments more where the curve is steepest: in the end the event is found that decided the most. */
const REFINEMENTS = 3;
/** For a run with more events before its violation, the estimate would take minutes. */
export const PROBABILITY_EVENTS_MAX = 60_000;

/** `tell` is called with every new point. */
export async function estimateViolationProbability(
  engine: Engine,
  { property, event: last }: ViolatedInvariant,
  tell: (probability: ViolationProbability) => void,
): Promise<void> {
  const points = new Map<number, ProbabilityPoint>();
  /** So that `runs` branches of the moment are known. */
  const look = async (event: number, runs: number): Promise<void> => {
    const known = points.get(event);
    const from = known?.runs ?? 0;
    const { broken, time } = await engine.ask('countViolations', property, event, from, runs - from);
    points.set(event, { event, time, broken: (known?.broken ?? 0) + broken, runs });
    tell({ property, points: inOrder(points), isDone: false });
  };
  for (let i = 0; i < POINTS; i++) await look(Math.round((last * i) / (POINTS - 1)), RUNS[0]);
  for (const runs of RUNS) {
    for (const { event, runs: known } of inOrder(points)) if (known < runs) await look(event, runs);
    for (let i = 0; i < REFINEMENTS; i++) {
      const [from, to] = steepest(inOrder(points)) ?? [];
      if (from === undefined || to === undefined || to.event - from.event < 2) break;
      await look((from.event + to.event) >> 1, runs);
    }
  }
  tell({ property, points: inOrder(points), isDone: true });
}

const inOrder = (points: ReadonlyMap<number, ProbabilityPoint>): ProbabilityPoint[] =>
  [...points.values()].sort((a, b) => a.event - b.event);

export const shareOf = ({ broken, runs }: ProbabilityPoint): number => broken / runs;

/** The two points between which the probability rises most; undefined if it does not rise. */
export function steepest(
  points: readonly ProbabilityPoint[],
): readonly [ProbabilityPoint, ProbabilityPoint] | undefined {
  let found: readonly [ProbabilityPoint, ProbabilityPoint] | undefined;
  let most = 0;
  for (let i = 1; i < points.length; i++) {
    const rise = shareOf(points[i]) - shareOf(points[i - 1]);
    if (rise <= most) continue;
    most = rise;
    found = [points[i - 1], points[i]];
  }
  return found;
}

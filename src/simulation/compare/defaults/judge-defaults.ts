/** An experiment decides whether a default is named: the answer has to move, in either direction. */

import type {
  ActiveDefault,
  RunAnswer,
  TestedDefaults,
  TriedDefault,
} from '../../../engine/measure/defaults-result.ts';

/** The loss or the mean latency has to move by over this share, and the loss by at least this many requests. */
const MOVE = { share: 0.2, requests: 10 };
const DECIDING_MAX = 2;

export type AnswerPair = Pick<TriedDefault, 'withDefault' | 'withAlternative' | 'samples'>;

/** A closed loop makes more requests if they end sooner, so losses are compared at the traffic of the unchanged run. */
function lostAtTrafficOf({ requests }: RunAnswer, other: RunAnswer): number {
  return requests === undefined || !other.requests ? other.lost : (other.lost * requests) / other.requests;
}

export function movesLoss({ withDefault, withAlternative, samples }: AnswerPair): boolean {
  const change = lostAtTrafficOf(withDefault, withAlternative) - withDefault.lost;
  if (withAlternative.isLowerBound && change < 0) return false;
  const inAll = Math.abs(change) * (samples?.count ?? 1);
  return inAll >= MOVE.requests && Math.abs(change) > MOVE.share * withDefault.lost;
}

/** The larger mean latency over the smaller. 1 if one of them is not known. */
function latencyFactor({ withDefault: { meanLatency: a }, withAlternative: { meanLatency: b } }: AnswerPair): number {
  return a && b ? Math.max(a / b, b / a) : 1;
}

const moves = (before: number | undefined, after: number | undefined): boolean =>
  before !== undefined && after !== undefined && Math.abs(after - before) > MOVE.share * before;

export const movesLatency = ({ withDefault, withAlternative }: AnswerPair): boolean =>
  moves(withDefault.meanLatency, withAlternative.meanLatency);

/** Where requests fail, the two means cover different requests, and a few slow ones decide them. The median then has to move too. */
export function movesAnswer(pair: AnswerPair): boolean {
  const { withDefault, withAlternative } = pair;
  const isLossless = Math.max(withDefault.lost, withAlternative.lost) === 0;
  const isGeneral = isLossless || moves(withDefault.medianLatency, withAlternative.medianLatency);
  return movesLoss(pair) || (movesLatency(pair) && isGeneral);
}

/** As a share of the requests, or in requests of an incident. 0 if the loss does not move. */
function lossChange(pair: AnswerPair): number {
  const { withDefault, withAlternative } = pair;
  const change = Math.abs(lostAtTrafficOf(withDefault, withAlternative) - withDefault.lost);
  return movesLoss(pair) ? change / (withDefault.requests ?? 1) : 0;
}

export const changesLeaders = ({ leaders }: Pick<TriedDefault, 'leaders'>): boolean =>
  leaders !== undefined && leaders.before.join() !== leaders.after.join();

/** Another winner matters most, and a change of the loss more than one of the latency. */
const byEffect = (a: TriedDefault, b: TriedDefault): number =>
  Number(changesLeaders(b)) - Number(changesLeaders(a)) ||
  lossChange(b) - lossChange(a) ||
  latencyFactor(b) - latencyFactor(a);

export const isTested = (each: ActiveDefault | TriedDefault): each is TriedDefault => 'withAlternative' in each;

/** Undefined without any. */
export function judgeDefaults(all: readonly (ActiveDefault | TriedDefault)[]): TestedDefaults | undefined {
  if (all.length === 0) return undefined;
  const deciding = all.filter(isTested).filter(movesAnswer).sort(byEffect).slice(0, DECIDING_MAX);
  return { deciding, others: all.filter((each) => !deciding.some((row) => row === each)) };
}

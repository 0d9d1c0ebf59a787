/** The answers that a command gives before its end, and when one is worth printing after another. */

import type { Result } from '../engine/measure/result.ts';
import type { Comparison } from '../simulation/compare/comparison.ts';
import { lossOf } from '../simulation/compare/remedies/judge-trial.ts';
import { findingsOf } from './findings/findings.ts';
import { intervalText } from './findings/key-numbers.ts';
import { answerLine, NINES_FROM } from './findings/messages.ts';
import { roughNines, roughPercent, twoDigitAvailability } from './findings/rounding.ts';
import { finishedRuns } from './messages.ts';
import { ninesOf } from './pictures/quantity-scale.ts';

export interface AnswerSize {
  /** Any answer of another kind is news. */
  readonly kind: 'bound' | 'rough' | 'runs' | 'remedy';
  /** What it says is lost, by measure or by variant. */
  readonly losses: readonly number[];
}

/** A loss has changed by half. */
const NEWS_FACTOR = 1.5;

export const isNews = (earlier: AnswerSize | undefined, { kind, losses }: AnswerSize): boolean =>
  earlier?.kind !== kind ||
  losses.some((loss, i) => Math.max(loss, earlier.losses[i]) > NEWS_FACTOR * Math.min(loss, earlier.losses[i]));

/** An estimate falls back to a bound while a newly found class has no sample. Such a bound says less than the rough answer before it. */
export const isImpliedBy = (earlier: AnswerSize | undefined, { kind, losses }: AnswerSize): boolean =>
  earlier?.kind === 'rough' && kind === 'bound' && losses.every((loss, i) => loss <= earlier.losses[i]);

export function sizeOfResult(result: Result): AnswerSize {
  const { rough } = result;
  const kind = rough === undefined ? 'runs' : rough.isBound ? 'bound' : 'rough';
  return { kind, losses: [1 - (findingsOf(result).availability?.mean ?? 1)] };
}

/** By its first metric. A search for remedies has that of the unchanged scenario alone, since its other variants come one by one. */
export function sizeOfComparison({ variants, metrics, remedies, isRough }: Comparison): AnswerSize {
  const losses = (remedies ? variants.slice(0, 1) : variants).map(({ means: [first] }) =>
    first === null ? 0 : Math.abs(lossOf(metrics[0].name, first.mean)),
  );
  return { kind: isRough ? 'rough' : 'runs', losses };
}

/** One short line. */
export function earlyText(result: Result): string {
  const { rough, interrupted, summary } = result;
  const findings = findingsOf(result);
  const { measure = 'time', mean = 1 } = findings.availability ?? {};
  const basis = rough ? 'unchecked' : interrupted ? finishedRuns(result) : 'causes follow';
  if (findings.harms[0]?.kind !== 'unavailability') return `So far, ${basis}. ${answerLine(findings, result)}.`;
  const range = rough?.isBound ? undefined : (rough?.range?.[measure] ?? summary.availability[measure]?.ci95);
  const about = rough?.isBound ? (measure === 'time' ? 'at most' : 'at least') : 'about';
  const ofTime =
    ninesOf(mean) < NINES_FROM ? `${twoDigitAvailability(mean)} available` : `${roughNines(ninesOf(mean))} nines`;
  const notes = [range && intervalText(measure, mean, range), basis].filter(Boolean).join(', ');
  return `So far: ${about} ${measure === 'time' ? ofTime : `${roughPercent(1 - mean)} of the requests fail`} (${notes}).`;
}

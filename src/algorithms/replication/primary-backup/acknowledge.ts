/**
 * The acknowledgement rules, and the backups that can therefore succeed a primary without losing acknowledged writes.
 */
import type { LogPosition } from '../../consensus/consensus.ts';
import type { ProcessId } from '../../environment.ts';
import type { PrimaryBackupOptions } from './options.ts';

type Rule = Pick<PrimaryBackupOptions, 'acknowledge' | 'replicas'>;

/** The last update that may be acknowledged. `own`, `others`: up to where replicas have the log on disk. */
export function committedOf(
  own: number,
  others: readonly number[],
  { acknowledge, replicas }: Rule,
  degraded: boolean,
): number {
  if (acknowledge === 'asynchronous' || degraded) return own;
  if (acknowledge === 'synchronous') return Math.min(own, ...others);
  const furthest = [...others].sort((a, b) => b - a);
  return Math.min(own, furthest[replicas - 1] ?? 0);
}

/**
 * The last update that may be acknowledged if only the `staying` backups remain: as many of them have it as an
 * acknowledgement requires. `staying` has their durable indexes.
 */
export function keptBy(staying: readonly number[], { acknowledge, replicas }: Rule): number {
  if (acknowledge !== 'semi-synchronous' || staying.length === 0) return Number.POSITIVE_INFINITY;
  return [...staying].sort((a, b) => b - a)[Math.min(replicas, staying.length) - 1];
}

/**
 * The members after a failover, most advanced first. Enough of the `backups` must have replied to include one that each
 * acknowledgement waited for. A backup that lags is left out until it has caught up, because it could be the next to
 * take over.
 */
export function latestOf(
  answers: ReadonlyMap<ProcessId, LogPosition>,
  preferred: ProcessId | undefined,
  backups: number,
  { acknowledge, replicas }: Rule,
): readonly ProcessId[] | undefined {
  if (acknowledge === 'semi-synchronous' && answers.size < backups - replicas + 1) return undefined;
  const ordered = [...answers].sort(
    ([a, x], [b, y]) =>
      y.term - x.term || y.index - x.index || Number(b === preferred) - Number(a === preferred) || a - b,
  );
  const [[, furthest]] = ordered;
  const lacksNothing = ({ index, term }: LogPosition): boolean => index === furthest.index && term === furthest.term;
  return ordered
    .filter(([, position]) => acknowledge !== 'semi-synchronous' || lacksNothing(position))
    .map(([process]) => process);
}

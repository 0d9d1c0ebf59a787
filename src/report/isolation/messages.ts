/** The phrases about an isolation check that the terminal and the page share. */
import type {
  IsolationAnomaly,
  IsolationResult,
  ShownTransaction,
} from '../../engine/verify/isolation/isolation-result.ts';
import type { AnomalyType } from '../../engine/verify/isolation/models.ts';
import { formatCount } from '../format.ts';

/** The edges of a cycle, and the transactions of an anomaly, that are listed. `--json` has all. */
export const LISTED_MAX = 40;

export const omittedPhrase = (all: readonly unknown[]): string | undefined =>
  all.length > LISTED_MAX ? `… and ${formatCount(all.length - LISTED_MAX)} more` : undefined;

const MEANINGS: Readonly<Record<Exclude<AnomalyType, `${string}-${'process' | 'realtime'}`>, string>> = {
  'garbage-read': 'a read of a value that was never written',
  'duplicate-elements': 'an append that took effect twice',
  G1a: 'a read of an aborted write',
  'dirty-update': 'a committed append on top of an aborted one',
  G1b: 'a read of an intermediate write',
  'future-read': "a read of the transaction's own later write",
  'incompatible-order': 'a list whose elements have no single order',
  internal: 'a read that contradicts its own transaction',
  'lost-update': 'two updates of the same version',
  'fractured-read': "a read of only some of a transaction's writes",
  G0: 'a cycle of writes',
  G1c: 'a cycle of writes and reads',
  'G-single': 'a cycle with one missed write',
  'G-nonadjacent': 'a cycle with missed writes, but no two in a row',
  'G2-item': 'a cycle with two missed writes in a row',
};

export function meaningOf(type: AnomalyType): string {
  const [, base, order] = /^(.*?)(?:-(process|realtime))?$/.exec(type) ?? [];
  const through =
    order === undefined ? '' : `, through ${order === 'process' ? 'the order of a process' : 'real time'}`;
  return MEANINGS[base as keyof typeof MEANINGS] + through;
}

export const verdictPhrase = ({ verdicts, models }: IsolationResult): string =>
  (['violated', 'unknown', 'holds'] as const)
    .flatMap((verdict) => {
      const some = models.filter((model) => verdicts[model] === verdict);
      if (some.length === 0) return [];
      const names = some.join(', ');
      const isOne = some.length === 1;
      if (verdict === 'unknown') return `unknown for ${names}`;
      return verdict === 'holds' ? `${names} ${isOne ? 'holds' : 'hold'}` : `${names} ${isOne ? 'is' : 'are'} violated`;
    })
    .join('; ');

export function sizePhrase({ kind, transactions: { ok, fail, info } }: IsolationResult): string {
  const all = ok + fail + info;
  const others = [fail > 0 && `${formatCount(fail)} aborted`, info > 0 && `${formatCount(info)} of unknown outcome`];
  return [`${formatCount(all)} ${kind} ${all === 1 ? 'transaction' : 'transactions'}`, ...others.filter(Boolean)].join(
    ', ',
  );
}

export function breaksSentence({ breaks, count = 1 }: IsolationAnomaly): string {
  const cases = count === 1 ? '' : ` This is one of ${formatCount(count)} cases.`;
  return `The weakest ${breaks.length === 1 ? 'model that it breaks is' : 'models that it breaks are'} ${breaks.join(' and ')}.${cases}`;
}

const OUTCOMES = { ok: [], fail: ['aborted'], info: ['outcome unknown'] } as const;

export const originPhrase = ({ line, process, outcome }: ShownTransaction): string =>
  [`line ${line}`, ...(process === undefined ? [] : [`process ${process}`]), ...OUTCOMES[outcome]].join(', ');

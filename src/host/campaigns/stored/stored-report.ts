/** Reads the result.json or comparison.json of any released version, and the runs that belong to a result. It writes nothing. */

import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { adoptStoredFamily, measurementsOf } from '../../../engine/measure/metric-families.ts';
import type { Result, RunResult } from '../../../engine/measure/result.ts';
import type { Comparison } from '../../../simulation/compare/comparison.ts';
import { decodeText, explain } from '../../files/input.ts';
import { parseJson } from '../../files/json.ts';
import { previousName } from '../../files/output/previous-results.ts';
import { isSameBuild } from '../../process/build.ts';
import { readRecords } from '../journal/journal.ts';
import { comparisonDamage, resultDamage } from './stored-shape.ts';

export const STORED_NAMES = ['result.json', 'comparison.json'] as const;

const SCHEMA = 1;

export type StoredReport = { readonly file: string } & (
  | { readonly result: Result }
  | { readonly comparison: Comparison }
);

/** The message says which file, what is wrong, and what to do. */
export class UnreadableReport extends Error {
  override readonly name = 'UnreadableReport';
}

export const damaged = (file: string, what: string): UnreadableReport =>
  new UnreadableReport(`${file} is damaged: ${what}. Restore it, or repeat the command that wrote it with --resume`);

/** `path`: a folder or one of its files. `version`: of this program. Throws an UnreadableReport. */
export function readStoredReport(path: string, version: string): StoredReport {
  const file = locate(path);
  const stored = readJson(file) as Partial<Record<string, unknown>> | null;
  if (typeof stored?.schema !== 'number' || typeof stored.version !== 'string') {
    throw new UnreadableReport(
      `${file} has no "schema" and "version": it is damaged, or not a result of run or compare`,
    );
  }
  if (stored.schema > SCHEMA || isNewer(stored.version, version)) {
    const writer = `fivenines ${stored.version}, format ${stored.schema}`;
    throw new UnreadableReport(
      `${file} is from a newer version (${writer}) than this one (${version}): upgrade fivenines`,
    );
  }
  const isComparison = basename(file) === 'comparison.json' || 'variants' in stored;
  if (!isComparison) adoptMetrics(file, stored as Partial<Result>);
  const damage = isComparison ? comparisonDamage(stored) : resultDamage(stored);
  if (damage !== undefined) throw damaged(file, damage);
  if (!isComparison) return { file, result: stored as unknown as Result };
  // The first release stored no expectations.
  const { answer: _, ...comparison } = { answer: '', expectations: [], ...stored };
  return { file, comparison: comparison as unknown as Comparison };
}

/** Registers the metrics of the plug-ins that are not loaded, and completes the sections of earlier versions. */
function adoptMetrics(file: string, { metricFamilies: declared = [], summary }: Partial<Result>): void {
  try {
    for (const family of declared) adoptStoredFamily(family);
  } catch (error) {
    throw damaged(file, `metricFamilies is invalid (${(error as Error).message})`);
  }
  for (const { family, measured } of summary ? measurementsOf(summary) : []) if (measured) family.upgrade?.(measured);
}

function locate(path: string): string {
  if (!existsSync(path)) throw new UnreadableReport(`${path} does not exist: name the output folder of run or compare`);
  if (!statSync(path).isDirectory()) return path;
  const found = STORED_NAMES.map((name) => join(path, name)).filter(existsSync);
  if (found.length === 1) return found[0];
  if (found.length > 1) throw new UnreadableReport(`${path} has two results: name ${found.join(' or ')}`);
  const previous = STORED_NAMES.map((name) => join(path, previousName(name))).find(existsSync);
  if (previous !== undefined)
    throw new UnreadableReport(
      `the last command that wrote to ${path} had no result: repeat it, or name the result of an earlier one, ${previous}`,
    );
  const advice = existsSync(join(path, 'shard.json'))
    ? 'it is a shard, so run `fivenines merge` first'
    : existsSync(join(path, 'runs.jsonl'))
      ? 'repeat the command that wrote its runs.jsonl with --resume'
      : 'name the output folder of run or compare';
  throw new UnreadableReport(`${path} has no ${STORED_NAMES.join(' or ')}: ${advice}`);
}

const OPEN_BRACE = 0x7b;

function readJson(file: string): unknown {
  try {
    if (!statSync(file).isFile()) throw new Error('it is not a file');
    const bytes = readFileSync(file);
    // A shell or an editor may have added a byte order mark, or written UTF-16.
    return parseJson(bytes[0] === OPEN_BRACE ? bytes : Buffer.from(decodeText(bytes) ?? ''));
  } catch (error) {
    if (error instanceof SyntaxError) throw damaged(file, `it is not valid JSON (${error.message})`);
    throw new UnreadableReport(`cannot read ${file}: ${explain(error)}`);
  }
}

function isNewer(version: string, than: string): boolean {
  const [a, b] = [version, than].map((each) => each.split('.', 3).map((part) => Number.parseInt(part, 10)));
  const at = a.findIndex((part, i) => part !== b[i]);
  return at >= 0 && a[at] > b[at];
}

/** The runs of a result, from the journal beside its file. Undefined unless the journal has them all. */
export function storedRuns(file: string, result: Result): RunResult[] | undefined {
  const keyOf = ({ seed, fingerprint, events }: Result['runs'][number] | RunResult) =>
    `${seed} ${fingerprint} ${events}`;
  const found = new Map<string, RunResult | undefined>(result.runs.map((run) => [keyOf(run), undefined]));
  const ofThisFile = new Set<string>();
  for (const { record, header } of readRecords(join(dirname(file), 'runs.jsonl'))) {
    const run = record.result as RunResult | null | undefined;
    if (!run || !isSameBuild(header, result) || !found.has(keyOf(run))) continue;
    const key = keyOf(run);
    // Another version of the scenario file can have the same events and yet measure other things, so it is only a fallback.
    const isOwn = header.sha256 === result.scenario.sha256;
    const isBetter = isOwn === ofThisFile.has(key) ? found.get(key)?.timeline === undefined || run.timeline : isOwn;
    if (isBetter) found.set(key, run);
    if (isOwn) ofThisFile.add(key);
  }
  const runs = [...found.values()];
  return runs.every((run) => run !== undefined) ? runs : undefined;
}

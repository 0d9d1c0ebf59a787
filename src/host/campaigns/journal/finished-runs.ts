/**
 * The finished runs of `run` and `compare` in their journal. A run is known by what was simulated (`scenarioKeys`), so it
 * serves any later call that needs it, however the file and the options of that call are written.
 */

import { createHash } from 'node:crypto';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { codeDigests } from '../../plugins/plugin-files.ts';
import type { Build } from '../../process/build.ts';
import { ensureRoom } from '../../process/memory.ts';
import type { Journal } from './journal.ts';
import { isWrittenBy, type JournalHeader, type JournalRecord, openJournal, readRecords } from './journal.ts';

export interface TimedWork {
  readonly wallSeconds: number;
}

export interface Amount {
  readonly runs: number;
  /** That they took. */
  readonly seconds: number;
}

export interface FinishedRunsOptions<Run> {
  /** Undefined: the runs are only kept in memory. */
  readonly folder: OutputFolder | undefined;
  /** That of the journal. */
  readonly name: string;
  readonly about: JournalHeader & Build;
  /** The keys of the scenarios that this call simulates. Undefined if they are not known in advance. */
  readonly keys: readonly string[] | undefined;
  /** Tells the runs of a scenario apart. */
  readonly nameOf: (run: Run) => string | number;
  /** Whether to take up what is there. */
  readonly resume: boolean;
  /** Journals of shards: what they have of these scenarios is written here as well. */
  readonly shards?: readonly string[];
}

export interface FinishedRuns<Run> extends Pick<Journal, 'foreign' | 'bytes'> {
  /** By key and name: one that was taken up or appended. */
  find(key: string, name: string | number): Run | undefined;
  /** Whether the journal has it, taken up or not. */
  has(key: string, name: string | number): boolean;
  /** Writes it, unless the journal has it already. */
  append(key: string, run: Run): void;
  /** What this build had finished of the scenarios of this call, and of other scenarios. */
  readonly own: Amount;
  readonly others: Amount;
}

export function openFinishedRuns<Run extends TimedWork>(options: FinishedRunsOptions<Run>): FinishedRuns<Run> {
  const { folder, about, keys, nameOf, resume } = options;
  const wanted = new Set(keys);
  const known = new Map<string, Run | undefined>();
  const own = { runs: 0, seconds: 0 };
  const others = { runs: 0, seconds: 0 };
  const isWanted = (key: unknown, header: JournalHeader): boolean =>
    header.fivenines === about.fivenines && (keys === undefined || wanted.has(String(key)));
  const take = ({ scenario: key, ...rest }: JournalRecord, header: JournalHeader): void => {
    if (!isWrittenBy(header, about)) return;
    const run = rest as unknown as Run;
    const serves = isWanted(key, header);
    const id = serves ? `${key} ${nameOf(run)}` : '';
    if (serves && known.has(id)) return;
    const amount = serves ? own : others;
    amount.runs++;
    amount.seconds += run.wallSeconds ?? 0;
    if (serves) known.set(id, resume ? run : undefined);
    if (resume) ensureRoom(`the results of ${known.size} finished runs`);
  };
  const journal = folder && openJournal(folder, options.name, about, take);
  const append = (key: string, run: Run): void => {
    const id = `${key} ${nameOf(run)}`;
    if (!known.has(id)) journal?.append({ scenario: key, ...(run as object) });
    known.set(id, run);
  };
  for (const { record, header } of inTurns((options.shards ?? []).map(readRecords))) {
    const { scenario, ...run } = record;
    if (!isWrittenBy(header, about) || !isWanted(scenario, header)) continue;
    append(String(scenario), run as unknown as Run);
    ensureRoom(`the results of ${known.size} finished runs`);
  }
  return {
    has: (key, name) => known.has(`${key} ${name}`),
    find: (key, name) => known.get(`${key} ${name}`),
    append,
    own,
    others,
    foreign: journal?.foreign ?? [],
    bytes: journal?.bytes ?? 0,
  };
}

/** One of each and again: shards have every n-th run, so all come in the order in which one machine makes them. */
function* inTurns<T>(sources: Iterator<T>[]): Generator<T> {
  while (sources.length > 0) {
    const nexts = sources.map((source) => source.next());
    for (const { done, value } of nexts) if (!done) yield value;
    sources = sources.filter((_, i) => !nexts[i].done);
  }
}

export interface Simulator extends Build {
  /** Absolute paths of modules that were loaded; what they and their own modules say counts, not where they lie. */
  readonly plugins: readonly string[];
  /** Whether idle time is skipped, which may affect the metrics. */
  readonly skip: boolean;
}

/**
 * What a run depends on besides its seed, as a short name: two scenarios with the same name have the same runs, however the
 * files and options were written that made them. 16 hex digits each.
 */
export function scenarioKeys(scenarios: readonly Scenario[], simulator: Simulator): string[] {
  const around = describeSimulator(simulator);
  const aroundWhole = describeSimulator({ ...simulator, skip: false });
  return scenarios.map(({ wholeRunsFor, ...scenario }) => {
    // What is said about the runs, and how many there are, changes none of them.
    const { name, description, sha256, runs, seed, expect, compare, assumed, leftOut, ...simulated } = scenario;
    // A whole run is the same, whatever it is needed for.
    return digestOf([wholeRunsFor === undefined ? around : aroundWhole, simulated]);
  });
}

const describeSimulator = ({ version, engine, plugins, skip }: Simulator): unknown[] => [
  ...[version, engine, ...codeDigests(plugins)],
  ...(skip ? [] : ['no-skip']),
];

/** The key of work that is named by what it simulates. */
export const simulatorKey = (simulator: Simulator): string => digestOf(describeSimulator(simulator));

/** The same for the same plain data. 16 hex digits. */
export const digestOf = (data: unknown): string =>
  createHash('sha256').update(JSON.stringify(data, infinite)).digest('hex').slice(0, 16);

/** JSON has no word for infinity and would write null. */
const infinite = (_: string, value: unknown): unknown =>
  typeof value === 'number' && !Number.isFinite(value) ? String(value) : value;

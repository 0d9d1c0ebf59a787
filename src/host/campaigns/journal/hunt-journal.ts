/**
 * What a hunt has done so far, in the journal of its folder: runs that are made and findings, each as soon as it is known. A
 * hunt that goes on from there makes the runs that it would have made anyway, so several calls may write the same hunt.
 */

import { createHash } from 'node:crypto';
import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';
import type { Campaign, CampaignOptions, MetStates, RunTally } from '../../../search/hunt/campaign.ts';
import type { Finding } from '../../../search/hunt/finding.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import type { Build } from '../../process/build.ts';
import type { HuntedChunk } from '../hunt/hunt-chunk.ts';
import type { ShrinkAnswer } from '../hunt/hunt-tasks.ts';
import {
  type ForeignWork,
  isWrittenBy,
  type JournalHeader,
  type JournalRecord,
  openJournal,
  readRecords,
} from './journal.ts';

/** Hunts belong together when all of this is the same. */
export interface HuntKey extends Build {
  readonly protocol: string;
  /** Fixed options, paths of plug-ins and whatever else changes what is drawn. */
  readonly settings: string;
  readonly seed: number;
  /** What the plug-ins say, hashed. */
  readonly code: string;
}

/** The number of finished runs, their violations by property, and the seconds spent. */
export interface HuntTotals extends RunTally {
  readonly runs: number;
  readonly seconds: number;
  readonly failures: Readonly<Record<string, number>>;
}

/** Where an earlier call ended. */
export interface HuntPast extends HuntTotals {
  /** What the campaign needs to go on. */
  readonly campaign: Required<Pick<CampaignOptions, 'firstRun' | 'past'>>;
  /** In the order written: worth shrinking, by their run. */
  readonly findings: readonly Finding[];
  /** By run; absent where shrinking did not come to its end. */
  readonly answers: ReadonlyMap<number, ShrinkAnswer>;
}

export interface HuntJournal {
  /** The progress of earlier calls. It is used only with `resume`. */
  readonly there: HuntPast;
  readonly past: HuntPast;
  /** Work of other builds. */
  readonly foreign: readonly ForeignWork[];
  /** Whether this build has written anything of another hunt. */
  readonly hasOtherHunts: boolean;
  readonly bytes: number;
  /** Whether the files of a property's findings were there before this hunt, and are of another one. */
  isOfOthers(property: string): boolean;
  progress(totals: HuntTotals, stage: Campaign['stage']): void;
  finding(finding: Finding): void;
  shrunk(finding: Finding, answer: ShrinkAnswer): void;
  /** For a hunt in chunks: a chunk that the journal already had, or that was added. */
  chunk(chunk: number, runs: number): HuntedChunk | undefined;
  addChunk(chunk: HuntedChunk): void;
  /** All of them, in their order. */
  chunks(): readonly HuntedChunk[];
}

export const HUNT_JOURNAL = 'hunt.jsonl';

/** Characters that no later call needs and that may lie about: some minutes of hunting. */
const OUTDATED_MAX = 1 << 25;

const NOTHING: HuntPast = {
  runs: 0,
  seconds: 0,
  failures: {},
  campaign: { firstRun: 0, past: [] },
  findings: [],
  answers: new Map(),
};

/** `shards`: journals whose chunks are written here as well. */
export function openHuntJournal(
  folder: OutputFolder,
  key: HuntKey,
  resume: boolean,
  shards: readonly string[] = [],
): HuntJournal {
  const written = new Set<string>();
  const chunks = new Map<string, HuntedChunk>();
  const reader = createReader();
  /** By property: whether the findings that were written last belong to this hunt. */
  const own = new Map<string, boolean>();
  let hasOtherHunts = false;
  const journal = openJournal(folder, HUNT_JOURNAL, { fivenines: 'hunt', ...key }, (record, header) => {
    const isOwn = isOf(header, key);
    hasOtherHunts ||= !isOwn && isWrittenBy(header, key);
    if (record.type === 'shrunk') own.set((record.finding as Finding).violation.property, isOwn);
    if (isOwn) reader.take(record);
    if (!isOwn || record.type !== 'chunk') return;
    const chunk = readChunk(record);
    written.add(nameOfChunk(chunk));
    if (resume) chunks.set(nameOfChunk(chunk), chunk);
  });
  const addChunk = (chunk: HuntedChunk): void => {
    const name = nameOfChunk(chunk);
    if (!written.has(name)) {
      const states = pack([{ states: chunk.states, broken: false }]);
      journal.append({ type: 'chunk', ...chunk, states });
    }
    written.add(name);
    chunks.set(name, chunk);
  };
  for (const shard of shards) {
    for (const { record, header } of readRecords(shard)) {
      if (isOf(header, key) && record.type === 'chunk') addChunk(readChunk(record));
    }
  }
  const before = new Map(own);
  const there = reader.past();
  const findings = new Set(there.findings.map(({ run }) => run));
  const answers = new Set(there.answers.keys());
  let runs = there.runs;
  /** What its runs met, in characters, and what those of stages before it did. */
  let stage = there.campaign.firstRun;
  let length = 0;
  let outdated = 0;
  const forgetBefore = (firstRun: number): void => {
    try {
      journal.prune((record, header) => isOf(header, key) && record.type === 'progress' && isBefore(record, firstRun));
    } catch {
      // There may be no room for a second file: the first one stays.
    }
  };
  return {
    there,
    past: resume ? there : NOTHING,
    foreign: journal.foreign,
    hasOtherHunts,
    bytes: journal.bytes,
    isOfOthers: (property) => before.get(property) !== true,
    progress(totals, { firstRun, met }) {
      // Up to there it is written already.
      if (totals.runs <= runs) return;
      const written = Math.max(0, runs - firstRun);
      const packed = pack(met.slice(written));
      journal.append({ type: 'progress', ...totals, firstRun, met: packed });
      runs = totals.runs;
      if (firstRun !== stage) outdated += length;
      length = (firstRun === stage ? length : 0) + packed.length;
      stage = firstRun;
      if (outdated < OUTDATED_MAX) return;
      outdated = 0;
      forgetBefore(stage);
    },
    finding(finding) {
      if (findings.has(finding.run)) return;
      findings.add(finding.run);
      journal.append({ type: 'finding', finding });
    },
    shrunk(finding, answer) {
      const { property } = finding.violation;
      if (answers.has(finding.run) && own.get(property)) return;
      answers.add(finding.run);
      own.set(property, true);
      journal.append({ type: 'shrunk', finding, answer });
    },
    chunk: (chunk, runs) => chunks.get(nameOfChunk({ chunk, runs })),
    addChunk,
    chunks: () => [...chunks.values()].sort((a, b) => a.chunk - b.chunk || a.runs - b.runs),
  };
}

const isOf = (header: JournalHeader, key: HuntKey): boolean =>
  header.fivenines === 'hunt' &&
  isWrittenBy(header, key) &&
  Object.entries(key).every(([name, value]) => header[name] === value);

/** The same for the same hunt, and short. */
export const huntName = (key: HuntKey): string =>
  createHash('sha256').update(JSON.stringify(key)).digest('hex').slice(0, 16);

const nameOfChunk = ({ chunk, runs }: Pick<HuntedChunk, 'chunk' | 'runs'>): string => `${chunk} ${runs}`;

function readChunk({ type: _, states, ...chunk }: JournalRecord): HuntedChunk {
  const [met] = unpack(String(states));
  return { ...(chunk as unknown as HuntedChunk), states: met.states };
}

const isBefore = ({ firstRun }: JournalRecord, stage: number): boolean =>
  typeof firstRun !== 'number' || firstRun < stage;

type Progress = HuntTotals & { readonly firstRun: number; readonly met: string };

/** Puts the records of a hunt together. */
function createReader() {
  let totals: HuntTotals = NOTHING;
  let campaign: { firstRun: number; past: MetStates[] } = { firstRun: 0, past: [] };
  const findings = new Map<number, Finding>();
  const answers = new Map<number, ShrinkAnswer>();
  const progress = ({ runs, seconds, failures, undecided, digest, tried, firstRun, met }: Progress): void => {
    if (runs < totals.runs) return;
    totals = { runs, seconds, failures, undecided, digest, tried };
    if (firstRun !== campaign.firstRun) campaign = { firstRun, past: [] };
    campaign.past.push(...unpack(met));
    // A line in between is missing: the campaign begins a stage where it should not, and nothing else is lost.
    if (campaign.past.length !== runs - firstRun) campaign = { firstRun: runs, past: [] };
  };
  return {
    take(record: JournalRecord): void {
      const { type } = record;
      if (type === 'progress') progress(record as unknown as Progress);
      const { finding, answer } = record as { finding?: Finding; answer?: ShrinkAnswer };
      if (finding !== undefined) findings.set(finding.run, finding);
      if (finding !== undefined && answer !== undefined) answers.set(finding.run, answer);
    },
    past: (): HuntPast => ({
      ...totals,
      campaign,
      // Those of runs that are to be made again are found again.
      findings: [...findings.values()].filter(({ run }) => run < totals.runs),
      answers,
    }),
  };
}

/** For each run the number of its states, negative and one less if it broke a property, and the states. */
function pack(met: readonly MetStates[]): string {
  const numbers = new Int32Array(met.reduce((sum, { states }) => sum + 1 + states.length, 0));
  let at = 0;
  for (const { states, broken } of met) {
    numbers[at] = broken ? -1 - states.length : states.length;
    numbers.set(states, at + 1);
    at += 1 + states.length;
  }
  const bytes = Buffer.from(numbers.buffer);
  return deflateRawSync(bytes, { level: constants.Z_BEST_SPEED }).toString('base64');
}

function unpack(text: string): MetStates[] {
  const bytes = inflateRawSync(Buffer.from(text, 'base64'));
  const numbers = new Int32Array(new Uint8Array(bytes).buffer);
  const met: MetStates[] = [];
  for (let at = 0; at < numbers.length;) {
    const broken = numbers[at] < 0;
    const length = broken ? -1 - numbers[at] : numbers[at];
    met.push({ states: Array.from(numbers.subarray(at + 1, at + 1 + length)), broken });
    at += 1 + length;
  }
  return met;
}

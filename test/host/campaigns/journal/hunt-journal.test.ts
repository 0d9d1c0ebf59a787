import { appendFileSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { createFindingGroups } from '../../../../src/host/campaigns/hunt/finding-groups.ts';
import { openFindingFiles } from '../../../../src/host/campaigns/hunt/hunt-files.ts';
import type { ShrinkAnswer } from '../../../../src/host/campaigns/hunt/hunt-tasks.ts';
import { HANG } from '../../../../src/host/campaigns/hunt/hunt-threads.ts';
import { openHuntJournal } from '../../../../src/host/campaigns/journal/hunt-journal.ts';
import { OutputFolder } from '../../../../src/host/files/output/output-folder.ts';
import type { Finding } from '../../../../src/search/hunt/finding.ts';
import { writtenKeys } from '../../../../src/search/hunt/fixed-options.ts';
import type { Plan } from '../../../../src/search/hunt/plan.ts';

const KEY = { version: '1', engine: 'e', protocol: 'raft', settings: '{}', seed: 1, code: 'a' };
const PLAN = {
  seed: 1,
  protocol: 'raft',
  options: {},
  voters: 3,
  spares: 0,
  transport: 'stream',
  duration: 1_000_000,
  latency: { min: 1, max: 1 },
  fsync: { min: 1, max: 1 },
  operations: [],
  adminOperations: [],
  faults: [],
  healing: undefined,
} satisfies Plan;
const finding = (run: number, property = 'liveness'): Finding => ({
  run,
  plan: PLAN,
  violation: { property, seed: 1, atSeconds: 1, detail: 'stuck' },
});
const answer = (shape: string, voters = 3): ShrinkAnswer => ({
  plan: { ...PLAN, voters },
  shape,
  detail: 'stuck',
  atSeconds: 1,
  tried: 1,
  complete: true,
});

describe('the journal of a hunt', () => {
  const fresh = () => new OutputFolder(join(mkdtempSync(join(tmpdir(), 'fivenines-')), 'deep'));
  const MET = [
    { states: [1, -2, 2 ** 31 - 1], broken: false },
    { states: [], broken: true },
    { states: [7], broken: true },
  ];
  const totals = (runs: number) => ({ runs, seconds: runs / 64, failures: { liveness: 1 } });

  it('tells how far it got, what its runs met, and what was found', () => {
    const folder = fresh();
    const journal = openHuntJournal(folder, KEY, false);
    journal.finding(finding(1));
    journal.progress(totals(2), { firstRun: 0, met: MET.slice(0, 2) });
    journal.shrunk(finding(1), answer('a'));
    journal.progress(totals(3), { firstRun: 0, met: MET });
    journal.finding(finding(5));
    appendFileSync(folder.pathOf('hunt.jsonl'), '{"type":"finding","find');
    const { past } = openHuntJournal(folder, KEY, true);
    expect(past).toEqual({
      ...totals(3),
      campaign: { firstRun: 0, past: MET },
      // The other is found again: its run was not counted yet.
      findings: [finding(1)],
      answers: new Map([[1, answer('a')]]),
    });
  });

  it('knows no more than the last stage', () => {
    const folder = fresh();
    const journal = openHuntJournal(folder, KEY, false);
    journal.progress(totals(3), { firstRun: 0, met: MET });
    journal.progress(totals(102), { firstRun: 100, met: MET.slice(1) });
    expect(openHuntJournal(folder, KEY, true).past.campaign).toEqual({ firstRun: 100, past: MET.slice(1) });
  });

  it('keeps records that belong to another hunt or are not wanted', () => {
    const folder = fresh();
    openHuntJournal(folder, KEY, false).progress(totals(3), { firstRun: 0, met: MET });
    const other = openHuntJournal(folder, { ...KEY, code: 'changed' }, true);
    expect(other.past.runs).toBe(0);
    other.progress(totals(1), { firstRun: 0, met: MET.slice(0, 1) });
    const anew = openHuntJournal(folder, KEY, false);
    expect([anew.past.runs, anew.there.runs]).toEqual([0, 3]);
    // The same runs again.
    anew.progress(totals(1), { firstRun: 0, met: MET.slice(0, 1) });
    expect(openHuntJournal(folder, KEY, true).past.runs).toBe(3);
  });

  it('does not go on from a hunt of another engine', () => {
    const folder = fresh();
    openHuntJournal(folder, { ...KEY, engine: 'f' }, true).shrunk(finding(3), answer('a'));
    const { there, foreign, hasOtherHunts } = openHuntJournal(folder, KEY, true);
    expect(there.answers.size).toBe(0);
    expect(foreign).toEqual([{ build: 'fivenines 1 (engine f)', records: 1, isLast: true }]);
    expect(hasOtherHunts).toBe(false);
  });
});

describe('files of findings', () => {
  it('replace those of the same hunt, and leave those of another one', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'fivenines-'));
    const names = () => readdirSync(folder).filter((name) => name.endsWith('.yaml'));
    /** A hunt that hangs with so many voters. */
    const hunt = async (seed: number, voters: number): Promise<string[]> => {
      const output = new OutputFolder(folder);
      const journal = openHuntJournal(output, { ...KEY, seed }, false);
      const moved: string[] = [];
      const replayer = { problemOf: async () => undefined };
      const about = { version: '1', plugins: [], run: {}, replayer, isOfOthers: journal.isOfOthers };
      const files = openFindingFiles(output, { ...about, onMoved: (_, to) => moved.push(basename(to)) });
      const groups = createFindingGroups();
      for (const each of [answer('a', voters + 2), answer('a', voters)]) {
        journal.shrunk(finding(1, HANG), each);
        const group = groups.add(finding(1, HANG), each);
        if (group !== undefined) await files.write(group);
      }
      await files.complete(groups.list);
      return moved;
    };
    expect([await hunt(1, 3), await hunt(1, 3)]).toEqual([[], []]);
    expect(names()).toEqual(['hang-1.yaml']);
    expect(await hunt(2, 1)).toEqual(['hang-1-1.yaml']);
    expect(await hunt(1, 3)).toEqual(['hang-1-2.yaml']);
    const voters = names().map((name) => /nodes: (\d+)/.exec(readFileSync(join(folder, name), 'utf8'))?.[1]);
    expect(voters).toEqual(['3', '1', '3']);
    for (const name of names()) {
      expect(/Replay: (.*)/.exec(readFileSync(join(folder, name), 'utf8'))?.[1]).toContain(name);
    }
  });
});

describe('groups of findings', () => {
  it('let a frequent bug take ever less of the time', () => {
    const groups = createFindingGroups();
    const shrunk = Array.from({ length: 1000 }, () => groups.note('liveness'));
    expect(shrunk.flatMap((worth, i) => (worth ? [i + 1] : []))).toEqual([1, 2, 4, 8, 16, 32, 64]);
    expect(groups.note('election-safety')).toBe(true);
    expect(groups.failures).toEqual({ liveness: 1000, 'election-safety': 1 });
  });

  it('number the shapes of a property and keep the smallest plan of each', () => {
    const groups = createFindingGroups();
    expect(groups.add(finding(3), answer('a', 5))).toMatchObject({ number: 1, run: 3, count: 1 });
    expect(groups.add(finding(4), answer('b'))).toMatchObject({ number: 2 });
    expect(groups.add(finding(5, 'validity'), answer('a'))).toMatchObject({ number: 1 });
    expect(groups.add(finding(6), answer('a', 7))).toBeUndefined();
    expect(groups.add(finding(7), answer('a', 3))?.best.plan.voters).toBe(3);
    expect(groups.list.map(({ count }) => count)).toEqual([3, 1, 1]);
  });
});

describe('fixed options', () => {
  it('are those that the file sets, also to what they are anyway', () => {
    const text = 'x: &o {preVote: true}\nservices: {store: {options: {<<: *o, readMode: lease}}, other: {}}';
    expect(writtenKeys(text, 'store', 'options').sort()).toEqual(['preVote', 'readMode']);
    expect(writtenKeys(text, 'other', 'options')).toEqual([]);
    expect(writtenKeys('services: [a]', 'store', 'options')).toEqual([]);
  });
});

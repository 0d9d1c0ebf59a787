/** A hunt that was interrupted and goes on against one that was left alone; on the thread of the test. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { getOrCreate } from '../../../../src/core/get-or-create.ts';
import { type Hunted, huntAll } from '../../../../src/host/campaigns/hunt/hunt-all.ts';
import { type HuntAnswer, type HuntTask, type RanTrial, work } from '../../../../src/host/campaigns/hunt/hunt-tasks.ts';
import type { HuntThreads } from '../../../../src/host/campaigns/hunt/hunt-threads.ts';
import { openHuntJournal } from '../../../../src/host/campaigns/journal/hunt-journal.ts';
import { OutputFolder } from '../../../../src/host/files/output/output-folder.ts';
import type { Trial } from '../../../../src/search/hunt/campaign.ts';
import { RAFT } from '../../../search/hunt/raft-space.ts';

const KEY = { version: '1', engine: 'e', protocol: 'raft', settings: '', seed: 2, code: '' };
const RUNS = 264;

interface Call {
  readonly folder: string;
  readonly runs: number;
  readonly signal?: AbortSignal;
}

/** Some runs are said to break a property, so that there is something to find however runs are drawn. */
function blamed(ran: RanTrial): RanTrial {
  const seed = ran.plan?.seed ?? 1;
  if (seed % 16 > 0) return ran;
  const violation = { property: seed % 32 > 0 ? 'liveness' : 'linearizability', seed, atSeconds: 1, detail: '' };
  return { ...ran, outcome: { ...ran.outcome, violations: [violation] } };
}

const known = new Map<string, RanTrial>();

/** What becomes of a trial depends on nothing else, so that those of the second hunt need not be run again. */
const ranOnce = (trial: Trial): RanTrial =>
  getOrCreate(known, JSON.stringify(trial), () => {
    const task = { type: 'run', space: RAFT, trials: [trial] } as const;
    return blamed((work(task, { report: () => {}, stopped: () => false }) as RanTrial[])[0]);
  });

/** Notes which seeds are run, and stops before the handful that has `stopAt` of them done. */
async function hunt({ folder, runs }: Call, stopAt = Number.POSITIVE_INFINITY) {
  const interrupt = new AbortController();
  const seeds: number[] = [];
  const answer = (task: HuntTask): HuntAnswer => {
    if (task.type === 'run') seeds.push(...task.trials.map(({ seed }) => seed));
    if (seeds.length >= stopAt) interrupt.abort();
    if (task.type === 'run') return task.trials.map(ranOnce);
    if (task.type !== 'shrink') throw new Error(`nothing is to ${task.type}`);
    // Shrinking takes long, and how depends on nothing but this.
    const { violation, plan } = task.finding;
    const shape = `${violation.property}, ${task.fromScratch ? 'from scratch' : 'as it is'}`;
    return { plan, shape, tried: 0, complete: true, detail: violation.detail, atSeconds: violation.atSeconds };
  };
  const threads: HuntThreads = {
    run: (task) => ({ answer: Promise.resolve(task).then(answer), progress: () => 0 }),
    stop: () => {},
    close: async () => {},
  };
  const journal = openHuntJournal(new OutputFolder(folder), KEY, true);
  const hunted = await huntAll({
    space: RAFT,
    seed: KEY.seed,
    runs,
    jobs: 1,
    threads,
    plugins: [],
    journal,
    signal: interrupt.signal,
  });
  return { seeds, hunted };
}

const essence = ({ runs, states, failures, groups }: Hunted) => ({ runs, states, failures, groups });

describe('a hunt that goes on', () => {
  it('makes the runs that it would have made, and finds the same', async () => {
    const fresh = () => mkdtempSync(join(tmpdir(), 'fivenines-'));
    const whole = await hunt({ folder: fresh(), runs: RUNS });
    expect(whole.hunted.groups.length).toBeGreaterThan(0);
    const folder = fresh();
    const first = await hunt({ folder, runs: RUNS }, 40);
    expect(first.hunted).toMatchObject({ interrupted: true, runs: first.seeds.length });
    const second = await hunt({ folder, runs: RUNS }, 180);
    const third = await hunt({ folder, runs: RUNS });
    expect([...first.seeds, ...second.seeds, ...third.seeds]).toEqual(whole.seeds);
    expect(essence(third.hunted)).toEqual(essence(whole.hunted));
  });
});

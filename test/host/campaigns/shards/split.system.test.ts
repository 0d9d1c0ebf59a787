/** Any split into shards, put together, is the whole: of finished runs, and of hunts. */
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CHUNK_RUNS } from '../../../../src/host/campaigns/hunt/hunt-chunk.ts';
import { concludeChunks, huntShard } from '../../../../src/host/campaigns/hunt/hunt-in-chunks.ts';
import type { HuntAnswer, HuntTask, RanTrial, TrialsTask } from '../../../../src/host/campaigns/hunt/hunt-tasks.ts';
import type { HuntThreads } from '../../../../src/host/campaigns/hunt/hunt-threads.ts';
import { openFinishedRuns } from '../../../../src/host/campaigns/journal/finished-runs.ts';
import { openHuntJournal } from '../../../../src/host/campaigns/journal/hunt-journal.ts';
import { isOwn, pieceOf } from '../../../../src/host/campaigns/shards/shard.ts';
import { OutputFolder } from '../../../../src/host/files/output/output-folder.ts';
import type { Trial } from '../../../../src/search/hunt/campaign.ts';
import { markOf } from '../../../../src/search/hunt/coverage/corpus.ts';
import type { Plan } from '../../../../src/search/hunt/plan.ts';
import { buildPlan } from '../../../../src/search/hunt/plan-source.ts';
import { RAFT } from '../../../search/hunt/raft-space.ts';

const newFolder = (): string => mkdtempSync(join(tmpdir(), 'fivenines-'));

describe('finished runs of shards', () => {
  const runsIn = (file: string, keys: readonly string[], shards?: readonly string[]) =>
    openFinishedRuns<{ seed: number; wallSeconds: number; found: string }>({
      folder: new OutputFolder(dirname(file)),
      name: 'runs.jsonl',
      keys,
      shards,
      resume: true,
      about: { fivenines: 'compare', version: '1', engine: 'e' },
      nameOf: ({ seed }) => seed,
    });

  it('are those of one machine, each once, in whatever order they were finished', () => {
    const split = fc.record({
      variants: fc.integer({ min: 1, max: 5 }),
      seeds: fc.integer({ min: 1, max: 7 }),
      of: fc.integer({ min: 1, max: 6 }),
      order: fc.infiniteStream(fc.nat()),
    });
    const law = fc.property(split, ({ variants, seeds, of, order }) => {
      const folder = newFolder();
      const keys = Array.from({ length: variants }, (_, variant) => `key ${variant}`);
      const runs = Array.from({ length: seeds * variants }, (_, i) => {
        const [seed, variant] = [Math.floor(i / variants), i % variants];
        const run = { seed, wallSeconds: 1, found: `${variant} ${seed}` };
        return { key: keys[variant], run, piece: pieceOf(seed, variant, variants) };
      });
      expect(new Set(runs.map(({ piece }) => piece)).size).toBe(runs.length);
      const shuffled = <T>(list: readonly T[]): T[] =>
        list
          .map((each) => ({ each, at: order.next().value }))
          .sort((a, b) => a.at - b.at)
          .map(({ each }) => each);
      const files = Array.from({ length: of }, (_, i) => {
        const file = join(folder, `${i}`, 'runs.jsonl');
        const journal = runsIn(file, keys);
        const own = runs.filter(({ piece }) => isOwn({ index: i + 1, of }, piece));
        for (const { key, run } of shuffled(own)) journal.append(key, run);
        return file;
      });
      const merged = join(folder, 'runs.jsonl');
      // Twice, as people do.
      for (const journal of [runsIn(merged, keys, shuffled(files)), runsIn(merged, keys, files)]) {
        for (const { key, run } of runs) expect(journal.find(key, run.seed)).toEqual(run);
      }
      expect(readFileSync(merged, 'utf8').split('\n')).toHaveLength(runs.length + 2);
    });
    fc.assert(law, { seed: 1, numRuns: 30 });
  });
});

const plans = new Map<string, Plan>();
/** Drawing them takes most of the time, and each hunt should draw the same. */
function planOf(trial: Trial): Plan {
  const name = `${trial.run} ${trial.seed} ${trial.near?.reached} ${trial.near?.plan.seed} ${trial.near?.other.seed}`;
  const plan = plans.get(name) ?? buildPlan(RAFT, trial);
  plans.set(name, plan);
  return plan;
}

/** The real campaign over runs that are made up: what comes out of one hangs on its recipe, and when it does on chance. */
function threadsOf(delays: () => number): HuntThreads {
  const ran = ({ trials }: TrialsTask): RanTrial[] =>
    trials.map((trial) => {
      const plan = planOf(trial);
      const { seed } = trial;
      const states = [seed % 3001, (seed * (trial.near === undefined ? 1 : 3)) % 5003].map((hash) =>
        markOf(hash, 1, 2),
      );
      const violations =
        seed % 101 === 0
          ? [{ property: `property-${(seed / 101) % 3}`, seed, atSeconds: 1, detail: `of ${seed}` }]
          : [];
      return { plan, outcome: { violations, states, fingerprint: '', events: 1 } };
    });
  const answerTo = (task: HuntTask): HuntAnswer => {
    if (task.type === 'learn') return { messageKinds: [], carriers: [] };
    if (task.type === 'run') return ran(task);
    const { plan, run, violation } = task.finding;
    const shape = `${run % 2} ${task.fromScratch}`;
    return { plan, shape, detail: violation.detail, atSeconds: 1, tried: 1, complete: true };
  };
  return {
    run: (task) => ({
      answer: (async () => {
        for (let i = delays() % 4; i > 0; i--) await undefined;
        return answerTo(task);
      })(),
      progress: () => 0,
    }),
    stop: () => {},
    close: async () => {},
  };
}

describe('a hunt in shards', () => {
  const KEY = { version: '1', engine: 'e', protocol: 'raft', settings: '', seed: 1, code: '' };
  const RUNS = 2 * CHUNK_RUNS + 100;

  async function hunted(of: number, jobs: number, delays: () => number) {
    const folder = newFolder();
    const how = { space: RAFT, seed: 1, runs: RUNS, jobs, threads: threadsOf(delays) };
    const files: string[] = [];
    for (let index = 1; index <= of; index++) {
      const own = new OutputFolder(join(folder, `${index}`));
      files.unshift(own.pathOf('hunt.jsonl'));
      await huntShard({ ...how, shard: { index, of }, journal: openHuntJournal(own, KEY, true) });
    }
    const journal = openHuntJournal(new OutputFolder(folder), KEY, true, files);
    const { seconds, runsPerSecond, ...result } = await concludeChunks(journal.chunks(), {
      ...how,
      journal,
      onGroup: async () => {},
    });
    return result;
  }

  it('finds the same, whatever the number and the speed of the shards', async () => {
    const whole = await hunted(1, 1, () => 0);
    expect(whole.runs).toBe(RUNS);
    expect(whole.states).toBeGreaterThan(1000);
    expect(whole.groups.length).toBeGreaterThan(2);
    const split = fc.tuple(fc.integer({ min: 2, max: 5 }), fc.integer({ min: 1, max: 4 }), fc.infiniteStream(fc.nat()));
    const law = fc.asyncProperty(split, async ([of, jobs, delays]) => {
      expect(await hunted(of, jobs, () => delays.next().value)).toEqual(whole);
    });
    await fc.assert(law, { seed: 1, numRuns: 4 });
  });
});

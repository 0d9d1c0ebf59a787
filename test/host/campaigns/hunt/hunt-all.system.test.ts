/** Hunts on real threads, of a protocol that goes round in circles. */
import { existsSync, rmSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { bundleMutant } from '../../../../bench/mutants/bundle.ts';
import type { Mutant } from '../../../../bench/mutants/mutant.ts';
import { MUTANTS } from '../../../../bench/mutants/mutants.ts';
import { projectRoot } from '../../../../bench/validation/project-root.ts';
import type { huntAll } from '../../../../src/host/campaigns/hunt/hunt-all.ts';
import { RAFT } from '../../../search/hunt/raft-space.ts';

const root = projectRoot();
/** Within node_modules, so that what is not bundled is found. */
const folder = join(root, `node_modules/.cache/fivenines-hang-${process.pid}`);
const STANDS = 'function startElection(raft: Raft, transfer: boolean): void {';

/** It exists from the start of an endless loop until its thread is ended. */
const LOOPING = join(folder, 'looping');
const loopIf = (condition: string): string =>
  `if (${condition}) { process.getBuiltinModule('fs').writeFileSync(${JSON.stringify(LOOPING)}, ''); for (;;); }`;

// Only an endless loop uses CPU time, so a slow machine turns no other run into a hang.
beforeAll(() => {
  vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user: existsSync(LOOPING) ? 1e6 : 0, system: 0 }));
  const { terminate } = Worker.prototype;
  vi.spyOn(Worker.prototype, 'terminate').mockImplementation(function (this: Worker) {
    rmSync(LOOPING, { force: true });
    return terminate.call(this);
  });
  return () => void vi.restoreAllMocks();
});

/** The hunter with a Raft in which whoever stands for election runs `code` first. */
async function huntWith(id: string, code: string, others: Mutant['patches'] = []): Promise<typeof huntAll> {
  const modules = [
    'service-kinds/registry.ts',
    'host/campaigns/hunt/hunt-all.ts',
    'host/campaigns/hunt/hunt-worker.ts',
  ].map((name) => join(root, 'src', name));
  const file = 'algorithms/consensus/raft/election.ts';
  const patches = [{ file, find: STANDS, replace: `${STANDS}\n${code}` }, ...others];
  const about = { wrong: '', source: '', properties: [], pattern: '', decisions: 0 };
  await bundleMutant(modules, join(folder, id), { ...about, id, protocol: 'raft', patches });
  await import(pathToFileURL(join(folder, id, 'registry.js')).href);
  return (await import(pathToFileURL(join(folder, id, 'hunt-all.js')).href)).huntAll;
}

afterAll(() => rm(folder, { recursive: true, force: true }));

describe('a run that never ends', () => {
  it('is ended and reported, and the runs around it are made', async () => {
    const hunt = await huntWith('always', loopIf('raft.state.term > 4'));
    const ran: string[] = [];
    const hunted = await hunt({
      space: RAFT,
      seed: 1,
      runs: 5,
      jobs: 1,
      plugins: [],
      hangTimeoutMs: 1000,
      onFinding: ({ violation }) => ran.push(violation.property),
    });
    expect(hunted.runs).toBe(5);
    expect(ran.length).toBeGreaterThan(0);
    expect(ran.length).toBeLessThan(5);
    expect(new Set(ran)).toEqual(new Set(['hang']));
    expect(hunted.groups.map(({ property }) => property)).toEqual(['hang']);
  });

  it('is left out where shrinking comes across it', async () => {
    // This bug needs no fault, so its plans shrink quickly.
    const miscounts = MUTANTS.find(({ id, protocol }) => id === 'R9' && protocol === 'raft')?.patches;
    // The default timeout is a second at least: few runs draw that, and shrinking tries it.
    const hunt = await huntWith('default', loopIf('raft.options.electionTimeout.min === 1_000_000'), miscounts);
    const shrunk = new AbortController();
    const { groups } = await hunt({
      space: RAFT,
      seed: 1,
      runs: 2000,
      jobs: 1,
      plugins: [],
      signal: shrunk.signal,
      hangTimeoutMs: 1000,
      async onGroup({ property }) {
        if (property !== 'hang') shrunk.abort();
      },
    });
    const found = groups.filter(({ property }) => property !== 'hang');
    expect(found).not.toEqual([]);
    const { faults, operations, options } = found[0].best.plan;
    expect(faults.length + operations.length).toBeLessThan(5);
    expect(options).toHaveProperty('electionTimeout');
  });
});

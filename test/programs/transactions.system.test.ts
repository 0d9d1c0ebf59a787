/** A hunt judges a program with an isolation model. */
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { checkProgram } from '../../src/testing/index.ts';
import { fivenines, folderWith, PROJECT } from '../cli/fivenines.ts';

const plugin = join(PROJECT, 'examples/programs/transactions/adapter.mjs');

describe('the transactional example', () => {
  it('passes a short hunt, in which transactions abort and are retried', () =>
    checkProgram({ plugin, nodes: 1, runs: 6 }));

  it('has write skew unless it validates its reads, and the finding replays', async () => {
    const broken = await checkProgram({
      plugin,
      nodes: 1,
      options: { validateReads: false },
      endOnFailure: true,
    }).catch((error) => error);
    expect(broken.violation).toMatchObject({ property: 'isolation', detail: expect.stringContaining('G2-item') });
    const cwd = folderWith({ 'found.yaml': broken.scenario });
    const replayed = fivenines(['run', 'found.yaml', '--plugin', plugin, '--no-report'], { cwd });
    expect(replayed).toMatchObject({ status: 1, stdout: expect.stringContaining('G2-item') });
  });
});

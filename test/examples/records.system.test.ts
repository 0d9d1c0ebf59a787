import { spawn, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { describe, expect, it } from 'vitest';
import { fivenines, folderWith, PROJECT, temporaryFolder } from '../cli/fivenines.ts';

const SCRIPT = join(PROJECT, 'examples/steps/scale-by-hand.mjs');
const PYTHON = process.env.FIVENINES_TEST_PYTHON ?? 'python3';
const hasPandas = spawnSync(PYTHON, ['-c', 'import pandas, matplotlib.axes; matplotlib.axes.Axes.ecdf']).status === 0;

describe('scale-by-hand.mjs', () => {
  it('follows the load with its own rule', () => {
    const { stdout } = spawnSync(process.execPath, [SCRIPT], { encoding: 'utf8' });
    const steps = stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(steps).toHaveLength(12);
    // The peak of 300 calls a second needs five servers at 60 each, and the rule adds one.
    expect(Math.max(...steps.map(({ servers }) => servers))).toBe(6);
    expect(steps.map(({ failed }) => failed)).toEqual(Array(12).fill(0));
  });

  it('answers each line of standard input before it gets the next', async () => {
    const child = spawn(process.execPath, [SCRIPT, '--stdin']);
    const steps = [];
    child.stdin.write('1\n');
    for await (const line of createInterface({ input: child.stdout })) {
      steps.push(JSON.parse(line));
      if (steps.at(-1).isOver) child.stdin.end();
      else child.stdin.write(steps.length < 4 ? '1\n' : '8\n');
    }
    // One server takes 100 calls a second, and gets 200 in the fourth step.
    expect(steps[3].failed).toBeGreaterThan(steps[3].requests / 3);
    expect(steps[6]).toMatchObject({ servers: 8, failed: 0 });
  });
});

describe.skipIf(!hasPandas)(
  'the Python of the manual (needs pandas and matplotlib 3.8, in python3 or FIVENINES_TEST_PYTHON)',
  () => {
    const env = { ...process.env, MPLBACKEND: 'agg' };

    it('draws the latencies of the guide', () => {
      const out = temporaryFolder();
      const command = 'compare examples/mencius/sites.yaml --plugin examples/mencius/mencius.ts';
      const words = `${command} --runs 1 --set duration=10s`.split(' ');
      fivenines([...words, '--vary', 'services.store.consensus=raft,mencius', '--records', '--out', out], {
        cwd: PROJECT,
      });
      const drawn = spawnSync(PYTHON, ['examples/mencius/latency_cdf.py', out], {
        cwd: PROJECT,
        env,
        encoding: 'utf8',
      });
      expect(drawn.status, drawn.stderr).toBe(0);
      expect(readFileSync(join(out, 'latency-cdf.png')).length).toBeGreaterThan(5000);
    });

    it('reads the records, and drives a run', () => {
      const page = readFileSync(join(PROJECT, 'docs/records.md'), 'utf8');
      const [reading, driving] = [...page.matchAll(/```python\n([^`]*)```/g)].map(([, text]) => text);
      const cwd = folderWith({ 'failovers.yaml': /```yaml\n([^`]*)```/.exec(page)?.[1] as string });
      const fewRequests = ['--set', 'clients.users.arrivals.poisson=2/s'];
      fivenines(['compare', 'failovers.yaml', ...fewRequests, '--records', '--out', 'failovers'], { cwd });
      expect(spawnSync(PYTHON, ['-c', reading], { cwd, encoding: 'utf8' }).stdout).toMatch(/consensus=raft +10\b/);
      expect(spawnSync(PYTHON, ['-c', driving], { cwd: PROJECT, encoding: 'utf8' }).stdout).toContain("'isOver': True");
    });
  },
);

/** Shares of a call, made apart and put together, are the call: `--shard` and `merge`, as users type them. */
import { spawnSync } from 'node:child_process';
import { appendFileSync, chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { fivenines, folderWith, MAIN, PROJECT, SMALL } from './fivenines.ts';

const withoutWallTimes = (text: string): string =>
  text.replace(/"(wallSeconds|seconds|runsPerSecond)": ?[\d.e-]+/g, '');
const fileOf = (cwd: string, name: string): string => withoutWallTimes(readFileSync(join(cwd, name), 'utf8'));

describe('what shards make', () => {
  const cwd = folderWith();
  const run = ['run', 'small.yaml'];
  const compare = ['compare', 'small.yaml', '--vary', 'topology.nodes=3,5', '--runs', '2', '--no-page'];
  const shard = (words: readonly string[], index: number, of: number) =>
    fivenines([...words, '--shard', `${index}/${of}`], { cwd });
  const merge = (...words: string[]) => fivenines(['merge', ...words], { cwd });

  it('is a run, byte for byte but for wall times, once all are there', () => {
    expect(shard(run, 1, 2)).toEqual({
      status: 0,
      stderr: '',
      stdout: 'Shard 1/2: 2 runs in reports/small-1-of-2; pass all 2 to `fivenines merge`\n',
    });
    expect(merge('reports/small-1-of-2')).toEqual({
      status: 2,
      stdout: '',
      stderr: 'fivenines: shard 2/2 is missing: run npx fivenines run small.yaml --shard 2/2\n',
    });
    shard(run, 2, 2);
    const merged = merge('reports/small-2-of-2', 'reports/small-1-of-2', '--json');
    expect(merged).toMatchObject({ status: 0, stderr: '' });
    const whole = fivenines([...run, '--out', 'whole', '--json'], { cwd, causes: true });
    expect(withoutWallTimes(merged.stdout)).toBe(withoutWallTimes(whole.stdout));
    const { length } = fileOf(cwd, 'whole/runs.jsonl');
    expect(length).toBeGreaterThan(1000);
    expect(fileOf(cwd, 'reports/small/runs.jsonl')).toBe(fileOf(cwd, 'whole/runs.jsonl'));
  });

  it('is a comparison', () => {
    for (const index of [1, 2]) expect(shard(compare, index, 2)).toMatchObject({ status: 0, stderr: '' });
    const folders = [1, 2].map((index) => `reports/compare/small-${index}-of-2`);
    expect(merge(...folders, '--out', 'merged')).toMatchObject({ status: 0, stderr: '' });
    expect(fivenines([...compare, '--out', 'compared'], { cwd }).status).toBe(0);
    for (const name of ['comparison.json', 'values.csv'])
      expect(fileOf(cwd, `merged/${name}`)).toBe(fileOf(cwd, `compared/${name}`));
  });

  it('is asked for what is missing in it, and checked against its scenario', () => {
    const folders = ['reports/small-1-of-2', 'reports/small-2-of-2'];
    const journal = join(cwd, folders[0], 'runs.jsonl');
    const lines = readFileSync(journal, 'utf8').split('\n');
    writeFileSync(journal, `${lines.slice(0, 2).join('\n')}\n`);
    const lacking = merge(...folders, '--out', 'lacking');
    expect(lacking.status).toBe(2);
    expect(lacking.stderr).toMatch(
      /^fivenines: reports\/small-1-of-2 is missing 1 of its runs: finish them with npx .* --resume\n$/,
    );
    const [, call] = /with npx fivenines (.*)/.exec(lacking.stderr) ?? [];
    expect(fivenines(call.split(' '), { cwd })).toMatchObject({ status: 0, stderr: '' });
    expect(merge(...folders, '--out', 'lacking').status).toBe(0);

    appendFileSync(join(cwd, 'small.yaml'), 'description: Other words\n');
    expect(merge(...folders, '--out', 'worded').status).toBe(0);
    writeFileSync(join(cwd, 'small.yaml'), SMALL.replace('duration: 20s', 'duration: 21s'));
    const changed = merge(...folders, '--out', 'changed');
    expect(changed.stderr).toMatch(
      /^fivenines: small\.yaml differs from the scenario that reports\/small-1-of-2 simulated/,
    );
    expect(changed.status).toBe(2);
  });
});

describe('the recipes of docs/campaigns.md', () => {
  /** With two machines instead of four, which say no less. */
  const page = readFileSync(join(PROJECT, 'docs/campaigns.md'), 'utf8')
    .replaceAll('[1, 2, 3, 4]', '[1, 2]')
    .replaceAll('--array=1-4', '--array=1-2')
    .replaceAll('completions: 4', 'completions: 2')
    .replace(/(?<=-of-|\/)4\b/g, '2');
  const blocks = (language: string): string[] =>
    [...page.matchAll(new RegExp(`\`\`\`${language}\n([\\s\\S]*?)\`\`\``, 'g'))].map(([, text]) => text);
  const [scenario, workflow, job] = blocks('yaml');
  const [script, submit] = blocks('bash');
  const commandsOf = (steps: readonly { run?: string }[]) =>
    steps.flatMap(({ run }) => (run?.includes('fivenines') ? [run] : []));
  const { jobs } = parse(workflow) as {
    jobs: Record<'shard' | 'merge', { steps: { run?: string }[]; strategy: { matrix: { shard: number[] } } }>;
  };
  const { completions, template } = (parse(job) as { spec: { completions: number; template: Template } }).spec;
  interface Template {
    readonly spec: { readonly containers: readonly { readonly command: readonly string[] }[] };
  }
  const [, , indexed] = template.spec.containers[0].command;
  const [, last] = /--array=1-(\d+)/.exec(script) ?? [];
  const counted = (count: number) => Array.from({ length: count }, (_, i) => i);

  let path = '';
  beforeAll(() => {
    // What npx finds is the program as it was built.
    path = folderWith({ npx: `#!/bin/sh\nshift\nexec "${process.execPath}" "${MAIN}" "$@"\n` });
    chmodSync(join(path, 'npx'), 0o755);
  });

  it.runIf(process.platform !== 'win32').each([
    [
      'GitHub Actions',
      jobs.shard.strategy.matrix.shard.map((shard) => ({
        script: commandsOf(jobs.shard.steps)[0].replace(/\$\{\{ matrix\.shard \}\}/, String(shard)),
        env: {},
      })),
      commandsOf(jobs.merge.steps)[0],
    ],
    [
      'Slurm',
      counted(Number(last)).map((i) => ({
        script,
        env: { SLURM_CPUS_PER_TASK: '1', SLURM_ARRAY_TASK_ID: String(i + 1), SLURM_ARRAY_TASK_COUNT: last },
      })),
      /--wrap '(.*)'/.exec(submit)?.[1] ?? '',
    ],
    [
      'Kubernetes',
      counted(completions).map((i) => ({ script: indexed, env: { JOB_COMPLETION_INDEX: String(i) } })),
      /`npx (fivenines merge .*?)`/.exec(page)?.[0].replaceAll('`', '') ?? '',
    ],
  ])('work on %s as they stand', (_, shards, merge) => {
    const cwd = folderWith({ 'mine.yaml': scenario.replace('1h', '10s').replace('runs: 100', 'runs: 2') });
    mkdirSync(join(cwd, 'reports'));
    const sh = (text: string, env: Readonly<Record<string, string>>) => {
      const { status, stderr } = spawnSync('sh', ['-c', text], {
        cwd,
        encoding: 'utf8',
        env: { ...process.env, ...env, PATH: `${path}:${process.env.PATH}` },
      });
      return { status, stderr };
    };
    for (const { script: text, env } of shards) expect(sh(text, env)).toEqual({ status: 0, stderr: '' });
    expect(sh(merge, {})).toEqual({ status: 0, stderr: '' });
    expect(JSON.parse(readFileSync(join(cwd, 'reports/mine/result.json'), 'utf8')).runs).toHaveLength(2);
  });
});

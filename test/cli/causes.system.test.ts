import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { fivenines, folderWith } from './fivenines.ts';

const SWAP = `name: A crash during a disk swap
duration: 1min
runs: 1
services: {db: {kind: replicated-store, consensus: raft, instances: 3}}
clients: {probes: {kind: probe, target: db, every: 1s}}
faults:
  - {name: disk <swap>, stop: db-1, at: 10s, for: 45s}
  - {name: kernel panic, crash: db-2, at: 20s, for: 30s}
`;

describe('the causes of fivenines run', () => {
  const cwd = folderWith({ 'swap.yaml': SWAP });
  const run = (...args: string[]) => fivenines(['run', 'swap.yaml', ...args], { cwd, causes: true });
  const read = (name: string): string => readFileSync(join(cwd, 'reports/swap', name), 'utf8');

  it('are the same in the terminal, on the page and in result.json, on any threads and after --resume', () => {
    expect(run('--jobs', '1', '--page').stdout).toMatch(
      /“disk <swap>” \(stop\), combined with “kernel panic” \(crash\)\n.* db\n.* loss of quorum/,
    );
    expect(read('index.html')).toContain('“disk &lt;swap&gt;” (stop), combined with “kernel panic” (crash)');
    const { causes, findings } = JSON.parse(read('result.json'));
    expect(findings.causes[0]).toMatchObject({ form: 'together', sources: [['disk <swap>', 'kernel panic']] });
    const journal = read('causes.jsonl');
    expect(JSON.parse(run('--json', '--resume').stdout).causes).toEqual(causes);
    expect(read('causes.jsonl')).toBe(journal);
    expect(JSON.parse(run('--json', '--no-report', '--jobs', '2').stdout).causes).toEqual(causes);
  });

  it('are not claimed without experiments', () => {
    const { stdout } = run('--cause-budget', '0', '--no-report');
    expect(stdout).toMatch(/during disk <swap> and kernel panic\n.* not tested/s);
    expect(run('--cause-budget', 'much').status).toBe(2);
  });
});

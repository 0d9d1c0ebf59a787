import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Comparison } from '../../src/simulation/compare/comparison.ts';
import { fivenines, folderWith } from './fivenines.ts';

const SCENARIO = `name: A <b>crash</b>
duration: 30s
services:
  web: {kind: pool, instances: 3, serviceTime: 5ms}
clients:
  users: {target: web, arrivals: {poisson: 20/s}, timeout: 1s, retry: none}
faults: [{crash: web-1, at: 5s, for: 20s}]
`;

const folder = (): string => folderWith({ 'a.yaml': SCENARIO, 'b.yaml': 'extends: a.yaml\n' });
const compare = (cwd: string, ...words: string[]) => fivenines(['compare', ...words], { cwd });

describe('fivenines compare with nothing named to compare', () => {
  it('prints measured remedies as YAML, and writes them to the page and the JSON', () => {
    const cwd = folder();
    const { status, stdout } = fivenines(['compare', 'a.yaml', '--jobs', '1'], { cwd, page: true });
    expect(status).toBe(0);
    expect(stdout).toMatch(/^A <b>crash<\/b>\n\nBest remedy: retries of calls to web\./);
    expect(stdout).toContain('# retries of calls to web\nclients:\n  users:\n    retry: {attempts: 3}\n');
    const full = fivenines(['compare', 'a.yaml', '--resume', '--full'], { cwd, page: true }).stdout;
    expect(full).toContain(
      '# health checks for web\nservices:\n  web:\n    healthChecks: {every: 1s, unhealthyAfter: 2}\n',
    );
    expect(full.replaceAll('\n', ' ')).toContain('within a budget of 8');
    const page = readFileSync(join(cwd, 'reports/compare/a/index.html'), 'utf8');
    expect(page).toContain('healthChecks: {every: 1s, unhealthyAfter: 2}</pre>');
    expect(page).not.toContain('<b>crash');
    expect(fivenines(['report', 'reports/compare/a'], { cwd, page: true }).status).toBe(0);
  });

  it('gives the same result with any number of threads, and from its journal', () => {
    const cwd = folder();
    const first = compare(cwd, 'a.yaml', '--json', '--jobs', '1').stdout;
    expect(compare(cwd, 'a.yaml', '--json', '--jobs', '2').stdout).toBe(first);
    expect(compare(cwd, 'a.yaml', '--json', '--jobs', '1', '--resume').stdout).toBe(first);
  });

  it('writes the remedies of an extending file as overrides, which apply', () => {
    const cwd = folder();
    const { remedies }: Comparison = JSON.parse(compare(cwd, 'b.yaml', '--json', '--jobs', '1').stdout);
    expect(remedies?.trials.length).toBeGreaterThan(2);
    for (const { yaml } of remedies?.trials ?? []) {
      expect(yaml).toMatch(/^override:\n/);
      writeFileSync(join(cwd, 'b.yaml'), `extends: a.yaml\n${yaml}\n`);
      expect(fivenines(['validate', 'b.yaml'], { cwd }).status, yaml).toBe(0);
    }
  });

  it('writes a page for a scenario that loses nothing', () => {
    const { status, stdout } = fivenines(['compare', 'a.yaml', '--jobs', '1', '--set', 'faults=[]'], {
      cwd: folder(),
      page: true,
    });
    expect([status, stdout.split('\n')[2]]).toEqual([0, 'There is nothing to remedy: success rate is 100 %.']);
  });

  it.each([
    [['--shard', '1/2'], '--shard does not apply to a search for remedies'],
    [['--budget', '1'], '--budget'],
    [
      ['--budget', '9', '--runs', '2', '--vary', 'services.web.instances=2,3'],
      '--budget limits the search for remedies',
    ],
  ])('refuses %j', (flags, message) => {
    const { status, stderr } = compare(folder(), 'a.yaml', ...flags);
    expect([status, stderr]).toEqual([2, expect.stringContaining(message)]);
  });
});

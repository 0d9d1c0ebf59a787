import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Comparison } from '../../src/simulation/compare/comparison.ts';
import { fivenines, folderWith } from './fivenines.ts';

/** The only server is down for 20 s of every 100 s: 73 days a year. */
const SCENARIO = `name: One server
duration: 200s
warmup: 5s
runs: 3
topology: {nodes: 1}
services:
  web: {kind: pool, serviceTime: 1ms, price: 1}
clients:
  probes: {kind: probe, target: web, every: 1s}
faults:
  - {crash: n1, every: 100s, for: 20s}
compare:
  changes:
    slower repair: {faults.0.for: 40s}
    <b>spare</b>: {topology.nodes: 2, services.web.nodes: [n1]}
    faster repair: {faults.0.for: 10s, services.web.price: 2}
`;

function folder(): string {
  const cwd = folderWith();
  writeFileSync(join(cwd, 'one.yaml'), SCENARIO);
  return cwd;
}
const compare = (cwd: string, ...flags: string[]) =>
  fivenines(['compare', 'one.yaml', '--jobs', '1', ...flags], { cwd });
const written = (cwd: string, name: string): string => readFileSync(join(cwd, 'reports/compare/one', name), 'utf8');

describe('fivenines compare with named changes', () => {
  it('ranks each change against the baseline in the terminal, the JSON, the CSV and the page', () => {
    const cwd = folder();
    const { status, stdout } = fivenines(['compare', 'one.yaml', '--jobs', '1', '--charts', 'png'], {
      cwd,
      page: true,
    });
    expect(status).toBe(0);
    expect(stdout).toContain('Best change: faster repair.');
    const { changes, variants } = JSON.parse(written(cwd, 'comparison.json')) as Comparison;
    expect(variants).toHaveLength(4);
    expect(changes?.baseline.costPerYear).toBeCloseTo(8760);
    const rows = changes?.ranked.map((each) => [
      each.name,
      each.significant,
      Math.round(each.costAddedPerYear?.mean ?? 0),
    ]);
    expect(rows).toEqual([
      ['faster repair', true, 8760],
      ['<b>spare</b>', false, 1682],
      ['slower repair', true, 0],
    ]);
    expect(written(cwd, 'changes.csv')).toMatch(/^rank,change,.*\r\n1,faster repair,/);
    expect(written(cwd, 'index.html')).not.toContain('<b>spare');
    expect(existsSync(join(cwd, 'reports/compare/one/charts/changes.png'))).toBe(true);
  });

  it('gives the same result from shards, with a change from the command line', () => {
    const cwd = folder();
    const flags = ['--change', 'cheap:services.web.price=0.5', '--runs', '2'];
    for (const shard of ['1/2', '2/2']) expect(compare(cwd, ...flags, '--shard', shard).status).toBe(0);
    const merged = fivenines(['merge', 'reports/compare/one-1-of-2', 'reports/compare/one-2-of-2', '--json'], { cwd });
    const journal = written(cwd, 'runs.jsonl');
    const resumed = compare(cwd, ...flags, '--json', '--resume');
    expect(written(cwd, 'runs.jsonl')).toBe(journal);
    expect(JSON.parse(merged.stdout).changes.ranked).toHaveLength(4);
    expect(merged.stdout).toBe(resumed.stdout);
  });

  it('shows the picture that the file asks for before the ranking', () => {
    const cwd = folderWith({
      'one.yaml': `name: a
duration: 2s
runs: 1
services: {web: {kind: pool, instances: 2, serviceTime: 1ms}}
clients: {users: {target: web, arrivals: {poisson: 10/s}}}
compare: {changes: {busier: {clients.users.arrivals.poisson: 20/s}}, picture: goodput}`,
    });
    expect(fivenines(['compare', 'one.yaml', '--jobs', '1'], { cwd, page: true }).status).toBe(0);
    const page = written(cwd, 'index.html');
    expect(page.match(/id="picture-goodput-over-time"|<h2>Ranking/g)).toEqual([
      'id="picture-goodput-over-time"',
      '<h2>Ranking',
    ]);
    expect(page).toContain('apart from what is varied');
  });

  it('lets --vary replace the changes of the file', () => {
    const { stdout } = compare(folder(), '--vary', 'services.web.price=1,2', '--runs', '1', '--json');
    const { changes, variants } = JSON.parse(stdout) as Comparison;
    expect([changes, variants.length]).toEqual([undefined, 2]);
  });
});

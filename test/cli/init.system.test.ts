import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadScenario } from '../../src/host/files/load-scenario.ts';
import { readManifests } from '../../src/host/files/read-manifests.ts';
import { importScenario } from '../../src/importing/import-scenario.ts';
import { COMPOSE, folderOf, MANIFESTS, SECRET } from '../importing/inputs.ts';
import { fivenines, MAIN, PROJECT, temporaryFolder } from './fivenines.ts';

const TEMPLATES = join(PROJECT, 'scenarios/templates');

describe('fivenines init', () => {
  it('writes a template, names the others and the next commands, and never overwrites', () => {
    const cwd = temporaryFolder();
    const { status, stdout } = fivenines(['init'], { cwd });
    expect(status).toBe(0);
    expect(stdout).toContain('fivenines compare scenario.yaml');
    for (const name of readdirSync(TEMPLATES)) expect(stdout).toContain(`  ${name.replace('.yaml', '')} `);
    const again = fivenines(['init', 'batch'], { cwd });
    expect([again.status, again.stderr]).toEqual([2, expect.stringContaining('scenario.yaml exists')]);
    expect(readFileSync(join(cwd, 'scenario.yaml'), 'utf8')).toBe(
      readFileSync(join(TEMPLATES, 'web-service.yaml'), 'utf8'),
    );
  });

  it('suggests a comparison and a lab for the template algorithms', () => {
    const { stdout } = fivenines(['init', 'algorithms', 'a.yaml'], { cwd: temporaryFolder() });
    expect(stdout.match(/fivenines \w+ a\.yaml/g)).toEqual(['fivenines compare a.yaml', 'fivenines play a.yaml']);
  });

  it('leaves no file behind if it cannot write', () => {
    const cwd = temporaryFolder();
    const { status } = spawnSync('sh', ['-c', `trap '' XFSZ; ulimit -f 0; exec "${process.execPath}" "${MAIN}" init`], {
      cwd,
    });
    expect([status === 0, readdirSync(cwd)]).toEqual([false, []]);
  });

  it.each(readdirSync(TEMPLATES))('%s has an expectation and changes to compare', (name) => {
    const loaded = loadScenario(join(TEMPLATES, name), {});
    expect(loaded.ok && loaded.scenario.expect.length).toBeGreaterThan(0);
    expect(
      loaded.ok && (loaded.scenario.compare?.changes ?? loaded.scenario.compare?.vary[0].values)?.length,
    ).toBeGreaterThan(2);
  });

  it('drafts a scenario that runs from standard input', () => {
    const cwd = temporaryFolder();
    const drafted = fivenines(['init', '--from', '-', 'shop.yaml'], { cwd, input: MANIFESTS });
    expect([drafted.status, drafted.stderr]).toEqual([0, '']);
    expect(drafted.stdout).not.toContain(SECRET);
    const short = ['--set', 'duration=1min', '--runs', '1', '--jobs', '1', '--no-report', '--json'];
    expect(JSON.parse(fivenines(['run', 'shop.yaml', ...short], { cwd }).stdout).summary.availability.time.mean).toBe(
      1,
    );
  });

  it.each(['run', 'validate', 'compare'])('is what %s suggests for a Compose file', (command) => {
    const { status, stderr } = fivenines([command, 'compose.yaml'], { cwd: folderOf({ 'compose.yaml': COMPOSE }) });
    expect([status, stderr]).toEqual([
      2,
      expect.stringMatching(/^compose.yaml:1:1: this is a Compose file.* init --from .*\n$/),
    ]);
  });
});

describe('a folder as the input of init', () => {
  const draftFrom = (files: Readonly<Record<string, string>>) => importScenario(readManifests(folderOf(files)));

  it('is searched for manifests, and its other files are listed', () => {
    const [first, ...rest] = MANIFESTS.split('\n---\n');
    const { services, ignored } = draftFrom({
      'a.yml': first,
      'deep/b.yaml': rest.join('\n---\n'),
      'ci.yaml': '{not yaml',
    });
    expect(services).toEqual(['web', 'db', 'api']);
    expect(ignored).toContainEqual(expect.stringMatching(/ci.yaml$/));
  });

  it('merges a Compose file with its override', () => {
    const { text } = draftFrom({
      'compose.yaml': COMPOSE,
      'compose.override.yaml': 'services: {app: {deploy: {replicas: 7}}}',
    });
    expect(text).toContain('instances: 7');
    expect(text).toContain('surge: 2');
  });

  it('is refused if it is a Helm chart, or too large', () => {
    expect(() => draftFrom({ 'Chart.yaml': 'name: a', 'templates/a.yaml': '' })).toThrow('helm template');
    expect(() => draftFrom({ 'a.yaml': '#'.repeat(9 << 20) })).toThrow('larger than 8 MiB');
  });
});

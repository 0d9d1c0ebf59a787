import { appendFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { COMPOSE, folderOf, MANIFESTS } from '../importing/inputs.ts';
import { fivenines } from './fivenines.ts';

const CORRECTIONS = `override:
  services.web.serviceTime: 7ms
  services.api.concurrency: 12
  faults.machine.repair: 3min
`;

it('keeps three corrections through a second import, and reports one that no longer applies', () => {
  const cwd = folderOf({ 'k8s.yaml': MANIFESTS });
  const edit = (name: string, from: string | RegExp, to: string) =>
    writeFileSync(join(cwd, name), readFileSync(join(cwd, name), 'utf8').replace(from, to));
  const again = () => fivenines(['init', '--from', 'k8s.yaml', 'shop.yaml'], { cwd });
  expect(again().status).toBe(0);
  edit('shop.yaml', 'override:\n', CORRECTIONS);
  edit('k8s.yaml', 'replicas: 2', 'replicas: 5');
  expect(again().stdout).toContain('Changes since the last import:\n  changed services.api.instances: 2 → 5\n\n');

  const short = ['--set', 'duration=10s', '--runs', '1', '--jobs', '1', '--no-report', '--json'];
  const { scenario, expectations } = JSON.parse(fivenines(['run', 'shop.yaml', ...short], { cwd }).stdout);
  const joined = parse(scenario.text);
  expect(joined.services).toMatchObject({ web: { serviceTime: '7ms' }, api: { concurrency: 12, instances: 5 } });
  expect(joined.faults[0].repair).toBe('3min');
  expect(joined.assumed.filter((path: string) => path.startsWith('faults.machine'))).toEqual(['faults.machine.mtbf']);
  expect(expectations).toEqual([]);

  edit('k8s.yaml', /\bapi\b/g, 'orders');
  expect(again()).toMatchObject({
    status: 2,
    stdout: expect.stringContaining('removed services.api'),
    stderr: expect.stringMatching(/^shop.yaml:7:3: services.api does not exist in shop.imported.yaml/),
  });
});

it('remembers the flags of an import, and overwrites nothing that the user has written', () => {
  const cwd = folderOf({ 'compose.yaml': COMPOSE });
  const init = (...more: string[]) => fivenines(['init', '--from', 'compose.yaml', ...more], { cwd });
  init('--drop', 'cache');
  expect(init().stdout).toMatch(/Using --drop cache.*has not changed/s);
  appendFileSync(join(cwd, 'scenario.imported.yaml'), 'seed: 2\n');
  expect(init()).toMatchObject({ status: 2, stderr: expect.stringContaining('has been edited') });
  expect(init('--single-file', 'one.yaml').status).toBe(0);
  expect(init('one.yaml')).toMatchObject({ status: 2, stderr: expect.stringContaining('one.yaml exists') });
  expect(readdirSync(cwd).sort()).toEqual(['compose.yaml', 'one.yaml', 'scenario.imported.yaml', 'scenario.yaml']);
});

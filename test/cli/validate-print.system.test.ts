import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import { fivenines, temporaryFolder } from './fivenines.ts';

it('prints a valid file where a comparison sets a key of a load balancer', () => {
  const cwd = temporaryFolder();
  writeFileSync(
    join(cwd, 'a.yaml'),
    `name: A
duration: 1min
services:
  lb: {kind: load-balancer, instances: 2, target: web}
  web: {kind: pool, instances: 2, serviceTime: 1ms}
clients: {probes: {kind: probe, target: lb}}
compare: {changes: {faster: {services.lb.failover: 5s}}}`,
  );
  const { stdout } = fivenines(['validate', 'a.yaml', '--print'], { cwd });
  expect(stdout).toContain('`compare` is omitted');
  expect(parseScenario({ name: 'b.yaml', text: stdout, sha256: '' }).ok).toBe(true);
});

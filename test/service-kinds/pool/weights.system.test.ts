import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';

function requestsWith(balancer: string, weights: string): number[] {
  const text = `
name: one to three
duration: 20s
topology: {nodes: 2}
services: {web: {kind: pool, serviceTime: 1ms, balancer: ${balancer}, weights: ${weights}}}
clients: {users: {target: web, arrivals: {poisson: 200/s}, keys: {uniform: 100000}}}
`;
  const parsed = parseScenario({ name: 'test', text, sha256: '' }, { force: true });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('\n'));
  return runScenario(parsed.scenario, 1).load.web.map(({ requests }) => requests);
}

describe.each(['ring-hash', 'bounded-load-hash', 'maglev', 'round-robin'])('%s', (balancer) => {
  it.each(['{n1: 1, n2: 3}', '{n1: 0.001, n2: 0.003}', '{n1: 300000, n2: 900000}'])(
    'counts weights whatever their size: %s',
    (weights) => {
      const [one, three] = requestsWith(balancer, weights);
      expect(three / one).toBeGreaterThan(2.2);
      expect(three / one).toBeLessThan(4);
    },
  );
});

/** `npx vitest run --root examples/availability` */
import { compare, run, type ScenarioInput } from 'fivenines';
import { describe, expect, it } from 'vitest';

const scenario: ScenarioInput = {
  name: 'One of four web servers crashes',
  duration: '2min',
  runs: 5,
  services: {
    web: { kind: 'pool', instances: 4, serviceTime: '5ms', healthChecks: { every: '1s', unhealthyAfter: 2 } },
  },
  clients: {
    users: { target: 'web', arrivals: { poisson: '20/s' }, timeout: '1s', retry: 'none' },
  },
  faults: [{ crash: 'web-1', at: '30s', for: '1min' }],
};

describe('the web service', { timeout: 60_000 }, () => {
  it('answers 99 % of the requests despite a crash', async ({ signal }) => {
    const result = await run(scenario, { signal });
    expect(result.summary.availability.requests?.mean).toBeGreaterThan(0.99);
  });

  it('needs its health checks for that', async ({ signal }) => {
    const change = { 'no health checks': { 'services.web.healthChecks': 'none' } };
    const { changes } = await compare(scenario, { change, metrics: ['availability.requests'], signal });
    expect(changes?.ranked[0].significant).toBe(true);
    expect(changes?.ranked[0].gain?.mean).toBeLessThan(0);
  });
});

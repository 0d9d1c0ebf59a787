import { describe, expect, it } from 'vitest';
import { unseenShare } from '../../../../src/simulation/shortcuts/incidents/summarize/unseen-losses.ts';
import { pilot, reasonOf, system, WEB } from './estimated.ts';

const withErrors = (errors: string, instances = 2) =>
  system({
    services: {
      web: { ...WEB, instances, endpoints: { get: { errors } }, outlierEjection: { nginx: { http500: true } } },
    },
    clients: { users: { target: 'web', from: 'zone a', arrivals: { poisson: '30/s' }, timeout: '1s', retry: 'none' } },
  });

describe('ejections that rarely leave a caller without a server', () => {
  it('rule out an estimate if the samples of steady time have some', () => {
    expect(reasonOf(pilot(withErrors('0.1%')))).toMatch(/ejections can leave a caller without a server/);
  });

  it('are in the bound on unseen losses if the samples have none', () => {
    // A server is ejected for 10 s at a rate of 0.0003 a second. Erlang's formula gives the time without either of two.
    const [estimation] = pilot(withErrors('0.001%'));
    expect(unseenShare(estimation, 'lost')).toBeGreaterThan(1e-5 + 0.003 ** 2 / 2);
  });

  it('do not matter in a pool with many servers', () => {
    expect(pilot(withErrors('0.1%', 24))).toHaveLength(1);
  });
});

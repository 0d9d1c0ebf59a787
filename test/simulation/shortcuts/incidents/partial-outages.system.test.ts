/** An incident that fails a few percent of the requests: each sample has to show that, by time as by request. */

import { describe, expect, it } from 'vitest';
import { runSample } from '../../../../src/simulation/shortcuts/incidents/sample/run-sample.ts';
import { episodeTask } from '../../../../src/simulation/shortcuts/incidents/sample/sample-task.ts';
import { breadth } from '../../../full.ts';
import { estimate, PROBES, samplerOf, samplesIn, system } from './estimated.ts';

const RATE = 500;
const POOL = { kind: 'pool', instances: 2, serviceTime: '1ms', concurrency: 100 };
const USERS = { target: 'web', arrivals: { poisson: `${RATE}/s` }, timeout: '1s', from: 'zone a', retry: 'none' };

/** Twelve releases a year, each of which fails that share for an hour. */
const released = (errors: string, { web = {}, users = {}, services = {} } = {}) =>
  system({
    services: {
      web: {
        ...POOL,
        releases: [{ at: '15d', every: '30d', strategy: 'rolling', bad: { errors, revertAfter: '1h' } }],
        ...web,
      },
      ...services,
    },
    clients: { users: { ...USERS, ...users }, probes: PROBES },
    faults: undefined,
  });

function amountsOf(scenario: ReturnType<typeof system>, name: RegExp) {
  const sampler = samplerOf(scenario, 2);
  const load = { loadShare: 0.1, isClean: true, usual: { ratios: {}, backlog: 0 } };
  return samplesIn(sampler, name, 6).map((drawn) => runSample(episodeTask(sampler, drawn, load).task).amounts);
}

/** With ten failures expected, a sample is outside a factor of three less than once in a hundred. */
function expectEachNear(values: readonly number[], expected: number) {
  expect(Math.min(...values)).toBeGreaterThan(expected / 3);
  expect(Math.max(...values)).toBeLessThan(3 * expected);
}

describe('each sample', () => {
  it.each<[string, object]>([
    ['users make the same calls', {}],
    ['users hide the errors by retries', { users: { retry: { attempts: 4 } } }],
    ['the probes keep their interval', { web: { balancer: 'least-connections' }, users: { timeout: '500ms' } }],
    [
      'a call has a fallback',
      { web: { calls: [{ target: 'a', share: '5%', fallback: { target: 'b' } }] }, services: { a: POOL, b: POOL } },
    ],
  ])('has the downtime of a bad release if %s', (_, options) => {
    const amounts = amountsOf(released('5%', options), /bad release/);
    expectEachNear(
      amounts.map(({ down = 0 }) => down),
      0.05 * 3600,
    );
  });

  it('has the few requests that fail twice', () => {
    const amounts = amountsOf(released('6%', { users: { retry: { attempts: 2 } } }), /bad release/);
    expectEachNear(
      amounts.map(({ lost = 0 }) => lost),
      0.06 * 0.06 * 3600 * RATE,
    );
  });

  it('has the outage of a service that one request in 200 needs', () => {
    const scenario = system({
      services: { web: { ...POOL, calls: [{ target: 'pay', share: '0.5%' }] }, pay: POOL },
      clients: { users: USERS },
      faults: [{ crash: 'nodes of pay', every: { exponential: '30d' }, for: '1h' }],
    });
    expectEachNear(
      amountsOf(scenario, /crash/).map(({ lost = 0 }) => lost),
      0.005 * 3600 * RATE,
    );
  });
});

it.each(breadth({ ci: [3], full: [0.5, 3, 30] }))(
  'probes and users who make the same calls get the same availability, with %f percent of errors',
  (percent) => {
    const [estimation] = estimate(released(`${percent}%`));
    for (const loss of ['down', 'lost']) {
      const expected = (estimation.whole(loss) * 12 * (percent / 100)) / (365 * 24);
      // The wanted precision is 0.1 nines at 95 %, so this is three standard errors.
      expect(Math.abs(Math.log10(estimation.total(loss) / expected)), loss).toBeLessThan(0.15);
    }
  },
);

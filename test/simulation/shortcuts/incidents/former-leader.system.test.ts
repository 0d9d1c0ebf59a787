/** The requests that a pool sends to a store's former leader just after a failover are no sample of the time until its repair. */
import { expect, it } from 'vitest';
import { pilot, system } from './estimated.ts';

const RATE = 400;
const FAILURE_TIMEOUT = 20;

it('a failover behind a pool loses the requests of its failure timeout', () => {
  const options = { acknowledge: 'semi-synchronous', failureTimeout: `${FAILURE_TIMEOUT}s` };
  const calls = [{ target: 'db' }, { target: 'db', write: true, share: '10%' }];
  const [estimation] = pilot(
    system({
      warmup: '30s',
      controlPlane: 'kubernetes',
      topology: { zones: ['a', 'b', 'c'] },
      services: {
        web: { kind: 'pool', instances: 6, serviceTime: { exponential: '10ms' }, concurrency: 300, calls },
        db: { kind: 'replicated-store', replication: 'primary-backup', instances: 3, options },
      },
      clients: { users: { target: 'web', arrivals: { poisson: `${RATE}/s` }, timeout: '2s', retry: 'none' } },
      faults: [{ crash: 'leader of db', every: { exponential: '60d' }, for: '20min' }],
    }),
  );
  const samples = estimation.strata.flatMap(({ name, samples }) => (name.startsWith('crash') ? samples : []));
  expect(samples.length).toBeGreaterThan(1);
  // The last heartbeat, the timeouts of callers and the counts each move it by a second or two.
  for (const { outcome } of samples) expect(Math.abs(outcome.amounts.lost / RATE - FAILURE_TIMEOUT)).toBeLessThan(4);
});

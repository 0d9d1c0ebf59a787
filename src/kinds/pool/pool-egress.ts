/** Calls of a server to a pool. The work they are is drawn here, by the stream `service-time/<process>`. */
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import type { Egress } from '../../services/egress.ts';
import type { CallHandle } from './caller/in-flight-calls.ts';
import type { InstalledCaller } from './install-caller.ts';
import type { PoolSpec } from './pool.ts';

/** `name`: of the caller's process. */
export function createPoolEgress(caller: InstalledCaller, target: PoolSpec, name: string, seed: number): Egress {
  const serviceTime = createDistribution(target.serviceTime);
  const random = randomStream(seed, `service-time/${name}`);
  return {
    process: caller.process,
    call({ key, session, priority, timeout, exchange }, done) {
      const work = Math.round(serviceTime.sample(random));
      // A literal, since spreading the request here took a tenth of the time of a run with several tiers.
      const request = { key, session, priority, timeout, work, exchange };
      return caller
        .living()
        ?.call(request, (outcome, _attempts, _lost, _calledAt, _session, _tag, failure) =>
          done(outcome === 'ok', failure),
        );
    },
    inspect: (flight) => caller.living()?.inspect(flight as CallHandle),
  };
}

/** Calls to a pool. Their work is drawn here, from the stream `service-time/<process>`, and their endpoint from `endpoint/<process>`. */
import { createDistribution } from '../../core/distributions/create-distribution.ts';
import type { Distribution } from '../../core/distributions/distribution.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { pickEndpoint } from '../../services/calls/endpoints.ts';
import type { CallerSite, Egress, FailedCallEnd, RequestContext } from '../../services/egress.ts';
import { cacheServiceOf } from '../cache/cache.ts';
import type { CallHandle } from './caller/in-flight-calls.ts';
import type { PoolOutcome } from './caller/pool-call.ts';
import type { InstalledCaller } from './install-caller.ts';
import type { PoolSpec } from './pool.ts';

/** One for all callers of a pool, so that it stays in the CPU caches. */
const serviceTimes = new WeakMap<PoolSpec, Distribution>();

export function createPoolEgress(caller: InstalledCaller, target: PoolSpec, site: CallerSite, seed: number): Egress {
  const standard = serviceTimes.get(target) ?? createDistribution(target.serviceTime);
  serviceTimes.set(target, standard);
  const times =
    target.endpoints && new Map(target.endpoints.map((each) => [each.name, createDistribution(each.serviceTime)]));
  const random = randomStream(seed, `service-time/${site.name}`);
  const address = addressing(target, site, seed);
  // The clients of a cache report the same reasons in all of its modes.
  const givesReasons = cacheServiceOf(target) === undefined;
  return {
    process: caller.process,
    handles: ['retry', 'hedge', 'rateLimit'],
    call({ key, session, priority, timeout, exchange, context: sent }, done) {
      const context = address === undefined ? sent : address(sent);
      const work = Math.round((times?.get(context?.endpoint ?? '') ?? standard).sample(random));
      // A literal, since spreading the request here took a tenth of the time of a run with several tiers.
      const request = { key, session, priority, timeout, work, exchange, context };
      return caller
        .living()
        ?.call(request, (outcome, _attempts, lost, _calledAt, _session, _tag, failure) =>
          done(outcome === 'ok', failure, outcome !== 'ok' && givesReasons ? endOf(outcome, lost) : undefined),
        );
    },
    inspect: (flight) => caller.living()?.inspect(flight as CallHandle),
  };
}

const endOf = (reason: PoolOutcome, lost: boolean): FailedCallEnd => ({
  reason,
  isUnknown: lost || reason === 'timeout' || reason === 'disconnected',
});

/** Returns the function that gives a request its endpoint, by the rules of `services/calls/endpoints.ts`; undefined if it keeps its own. */
function addressing(
  { endpoints: own }: PoolSpec,
  { name, call: { endpoints: chosen } }: CallerSite,
  seed: number,
): ((sent: RequestContext | undefined) => RequestContext) | undefined {
  if (own === undefined && chosen === undefined) return undefined;
  const random = randomStream(seed, `endpoint/${name}`);
  const known = new Set<string | undefined>(own?.map((each) => each.name));
  return (sent) => {
    const wanted = chosen === undefined ? sent?.endpoint : pickEndpoint(chosen, random());
    return { id: sent?.id, endpoint: own === undefined || known.has(wanted) ? wanted : pickEndpoint(own, random()) };
  };
}

/**
 * Adds rate limits, connection limits and the circuit breakers of calls to the extrapolator of their target. A limit is a resource like
 * the cores of a server: the nearer it is, the narrower the range of loads for which a sample is valid, and close to it nothing is
 * extrapolated.
 */
import type { CircuitBreakerSpec } from '../../../algorithms/retry/call-policy.ts';
import { toSeconds } from '../../../core/time.ts';
import type { World } from '../../cluster/cluster.ts';
import type { LimitUse } from '../calls/policy/limit-use.ts';
import type { BaseSpec } from '../service.ts';
import type { Extrapolator, ExtrapolatorContext, Pressure } from './extrapolator.ts';
import { fastForwardMessages } from './messages.ts';
import type { Tally } from './tally.ts';
import { EjectionWatch } from './watch-ejections.ts';

export interface LimitedService {
  readonly spec: BaseSpec;
  readonly use: LimitUse;
  readonly breakers: readonly CircuitBreakerSpec[];
}

/** The number of counts that precede those of the connections and of the service in a tally; `endWindow` lists them. */
const OWN = 7;
/** Beyond this utilization of a limit, the service has no room for extra requests. */
export const QUIET_UTILIZATION = 0.25;

export function withLimits(
  inner: Extrapolator,
  { spec: { name, limits }, use, breakers }: LimitedService,
  { kernel, trace }: Pick<World, 'kernel' | 'trace'>,
  context: ExtrapolatorContext,
): Extrapolator {
  const times = { first: 0, longest: 0, breaker: Math.max(0, ...breakers.map(({ open }) => open)) };
  const watch = new EjectionWatch({ kernel, trace, name, times, hasLastingEffects: false }, context);
  const events = { opened: 0, refused: 0 };
  trace.subscribe('routing', ({ service, event }) => {
    if (service === name && event === 'breaker-open') events.opened++;
    if (service === name && event === 'breaker-refused') events.refused++;
  });
  const totals = (): number[] => [events.opened, watch.excludedSeconds(), watch.outages, events.refused];
  const connections = [...use.connections.values()];
  const held = (): number[] => connections.map((each) => each.total());
  const ofServiceFrom = OWN + connections.length;
  const ofService = ({ counts, histograms }: Tally): Tally => ({ counts: counts.subarray(ofServiceFrom), histograms });
  let window = { start: kernel.now, calls: 0, totals: [0], held: held() };

  function ofLimits(
    { counts: [calls, mean, peak] }: Tally,
    seconds: number,
  ): Pick<Pressure, 'peak' | 'mean' | 'resource'> {
    const tokens = calls / (limits?.rate?.perSecond ?? Number.POSITIVE_INFINITY);
    return {
      peak: Math.min(1, Math.max(tokens, peak) / seconds),
      mean: Math.min(1, Math.max(tokens, mean) / seconds),
      resource: tokens > peak ? 'rate limits' : 'connections',
    };
  }

  const { headroom, skew } = inner;
  return {
    ...inner,
    skew: skew && ((tally, isTarget) => skew(ofService(tally), isTarget)),
    // The load decides whether a breaker sees its minimum of calls.
    followsLoad: inner.followsLoad === true || breakers.length > 0,
    needsRequests: () =>
      inner.needsRequests() ?? (watch.needsRequests() ? fastForwardMessages.ejecting(name) : undefined),
    beginWindow() {
      inner.beginWindow();
      use.reset();
      window = { start: kernel.now, calls: use.calls, totals: totals(), held: held() };
    },
    endWindow() {
      const { counts, histograms } = inner.endWindow();
      const seconds = toSeconds(kernel.now - window.start);
      const { mean, peak } = use.concurrency(kernel.now - window.start);
      const exclusions = totals().map((total, i) => total - window.totals[i]);
      const own = [use.calls - window.calls, mean * seconds, peak * seconds, ...exclusions];
      const ofConnections = held().map((total, i) => total - window.held[i]);
      return { counts: Float64Array.from([...own, ...ofConnections, ...counts]), histograms };
    },
    pressure(tally, seconds) {
      const [, , , begun, excludedSeconds, outages, refused] = tally.counts;
      const own = ofLimits(tally, seconds);
      const other = inner.pressure(ofService(tally), seconds);
      const cycle = watch.cycleOf({ begun, excludedSeconds, outages, refused }, seconds);
      return {
        ...other,
        ...(own.peak > other.peak && own),
        mean: Math.max(own.mean, other.mean),
        cycle: (cycle?.settling ?? 0) > (other.cycle?.settling ?? 0) ? cycle : other.cycle,
      };
    },
    headroom:
      headroom &&
      ((tally, seconds) =>
        ofLimits(tally, seconds).peak < QUIET_UTILIZATION
          ? headroom(ofService(tally), seconds)
          : { perSecond: 0, inProgress: 0 }),
    extrapolate(estimate) {
      const segment = inner.extrapolate({ ...estimate, rates: estimate.rates.subarray(ofServiceFrom) });
      return {
        isRead: segment.isRead,
        carryOver: (length) => segment.carryOver?.(length),
        finish: (from, load) => segment.finish(from, load),
        advance(load) {
          segment.advance?.(load);
          for (const [i, each] of connections.entries()) each.extrapolate(estimate.rates[OWN + i] * load);
        },
      };
    },
  };
}

/** Forces each mechanism once that can trigger by chance but is too rare for the samples of steady time, and sees what follows. */

import { toSeconds } from '../../../../core/time.ts';
import type { Obstacle } from '../../../../engine/measure/estimate-result.ts';
import { breakerTrigger } from '../../../../engine/service-runtime/calls/policy/breaker-trigger.ts';
import { loadSourcesOf } from '../../../../engine/service-runtime/calls/readiness-calls.ts';
import { breakersOf } from '../../../../engine/service-runtime/calls/service-limits.ts';
import type { ChanceTrigger, SteadyAttempts } from '../../../../engine/service-runtime/failure-model.ts';
import { allCallsOf, kindOf, nodesOf } from '../../../../engine/service-runtime/registry.ts';
import { offered, requestRate } from '../../../../scenario/offered-load.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import type { ServiceTrigger } from '../../fault-schedule/sources/triggers.ts';
import { obstacles } from '../messages.ts';
import type { IncidentSampler, Sampling } from '../sample/incident-sampler.ts';
import type { SampleOutcome } from '../sample/run-sample.ts';
import type { Estimation } from '../summarize/estimation.ts';
import { failingAttempts } from '../summarize/unseen-losses.ts';
import { sumOf } from '../sums.ts';
import { checkedLosses, isMaterial, resolutionOf } from './differences.ts';

/** A trigger is forced if a run has at least this many of it, and the samples of steady time are expected to have fewer than that. */
const FORCED = { inRun: 0.01, inSamples: 5 };

/** `steady`: samples of steady time. */
export function rareTriggers(scenario: Scenario, steady: readonly SampleOutcome[]): ServiceTrigger[] {
  const { services, clients, duration } = scenario;
  const rates = offered(services, loadSourcesOf(scenario), requestRate);
  const simulated = sumOf(steady, (outcome) => sumOf(Object.values(outcome.simulated), (count) => count));
  const sampledSeconds = simulated / sumOf(clients, requestRate);
  const callers = [
    ...clients.map((client) => ({ call: client, processes: client.zones.length })),
    ...services.flatMap((spec) => allCallsOf(spec).map((call) => ({ call, processes: nodesOf(spec).length }))),
  ];
  return services.flatMap((spec) => {
    const own = callers.filter(({ call }) => call.target === spec.name);
    const perSecond = rates.get(spec.name) ?? 0;
    if (own.length === 0 || perSecond === 0) return [];
    const attempts: SteadyAttempts = {
      perSecond,
      failing: Math.max(...own.map(({ call }) => failingAttempts(scenario, steady, call))),
      callers: sumOf(own, ({ processes }) => processes),
      timeout: Math.max(...own.map(({ call }) => Math.min(call.timeout, call.attemptTimeout))),
    };
    const all = [
      ...(kindOf(spec).failures?.triggers?.(spec, attempts, scenario) ?? []),
      ...breakersOf(spec, scenario).map((breaker) => breakerTrigger(spec.name, breaker, attempts)),
    ];
    const isRare = ({ perSecond: rate, length }: ChanceTrigger): boolean =>
      rate * toSeconds(duration) >= FORCED.inRun && rate * sampledSeconds < FORCED.inSamples && length < duration;
    const byName = new Map(all.filter(isRare).map((trigger) => [trigger.name, { ...trigger, service: spec.name }]));
    return [...byName.values()];
  });
}

/** Returns an obstacle if the system does not return after a trigger. It comes before all incidents, since it would void even a rough answer. */
export function* checkTriggerRecovery(sampler: IncidentSampler): Sampling<Obstacle | undefined> {
  const triggers = rareTriggers(sampler.scenario, sampler.pilot);
  const samples = yield* sampler.sampleTriggers(triggers);
  const stuck = triggers.find((_, i) => !samples[i].outcome.hasReturned);
  return stuck && { reason: obstacles.triggerCollapses(stuck.name), rulesOutFastForward: true };
}

/** Returns an obstacle if the triggers lose more than the interval allows for, and otherwise their number. */
export function* checkTriggerCosts(sampler: IncidentSampler, estimation: Estimation): Sampling<Obstacle | number> {
  const steady = estimation.steady.flatMap(({ samples }) => samples.map(({ outcome }) => outcome));
  const triggers = rareTriggers(sampler.scenario, steady);
  const samples = yield* sampler.sampleTriggers(triggers);
  for (const [i, sample] of samples.entries()) {
    const { name, perSecond } = triggers[i];
    const count = perSecond * toSeconds(sampler.scenario.duration);
    const isCostly = (amount: string): boolean => {
      const excess = estimation.excess(sample, amount);
      return excess > resolutionOf(estimation, sample, amount) && isMaterial(estimation, amount, count * excess);
    };
    if (checkedLosses(estimation).some(isCostly))
      return { reason: obstacles.triggerCosts(name), rulesOutFastForward: true };
  }
  return triggers.length;
}

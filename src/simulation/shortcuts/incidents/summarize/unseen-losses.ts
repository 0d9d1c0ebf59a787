/**
 * Bounds on the losses that no sample has measured, which the upper end of an interval includes.
 *
 * A steady state that loses one request in a million matters at five nines, and no sample of it has a failure. The tail of its latencies
 * and the settings of its services show whether it may. The tail is continued as a power law, which overstates exponential and lognormal ones.
 */

import { ln } from '../../../../core/maths/ln.ts';
import { pow } from '../../../../core/maths/pow.ts';
import { createHistogram, type Histogram } from '../../../../core/statistics/histogram.ts';
import { toSeconds } from '../../../../core/time.ts';
import { callFailureChance } from '../../../../engine/service-runtime/calls/call-failure-chance.ts';
import type { BurstLoss } from '../../../../engine/service-runtime/failure-model.ts';
import { kindOf } from '../../../../engine/service-runtime/registry.ts';
import type { ServiceSpec } from '../../../../engine/service-runtime/service.ts';
import type { ClientSpec } from '../../../../engine/workload/client.ts';
import type { Scenario } from '../../../../scenario/scenario.ts';
import { FIXED_TIMES } from '../../fault-schedule/disturbance.ts';
import type { SampleOutcome } from '../sample/run-sample.ts';
import { lossOfClient } from '../sample/sample-amounts.ts';
import { sumOf } from '../sums.ts';
import type { Estimation } from './estimation.ts';

/** Without a failure among n trials, their share is below 3 / n with 95 % confidence. */
const RULE_OF_THREE = 3;
/** A quantile is used if about this many simulated requests lie beyond it. */
const BEYOND_MIN = 10;

/**
 * The seconds of a run in episodes of a kind that none of the drawn runs has. Such an episode is a rare overlap, which lasts about as long as
 * other overlaps do, or a disturbance that was never drawn.
 */
export function undrawnSeconds({ data: { schedule, episodes } }: Estimation): number {
  if (schedule.random.length === 0) return 0;
  const strata = [...episodes.strata.values()];
  const overlaps = strata.filter(({ label }) => label.order > 1);
  const typical =
    overlaps.length > 0
      ? overlaps
      : strata.filter(({ candidates }) => candidates[0].disturbances[0].type.family !== FIXED_TIMES);
  const undrawn = schedule.random.filter(({ origin }) => !episodes.origins.has(origin));
  const length = Math.max(
    sumOf(typical, (each) => each.shared || each.length) / sumOf(typical, ({ count }) => count) || 0,
    ...undrawn.map(({ meanLength }) => meanLength),
  );
  return (RULE_OF_THREE * toSeconds(length)) / episodes.runs;
}

export const steadyOutcomes = ({ steady }: Estimation): SampleOutcome[] =>
  steady.flatMap(({ samples }) => samples.map(({ outcome }) => outcome));

/** The simulated requests of the steady samples. */
export const steadyRequests = (estimation: Estimation): number =>
  sumOf(steadyOutcomes(estimation), ({ simulated }) => sumOf(Object.values(simulated), (count) => count));

/** An upper bound on the share of its whole that a loss has in steady time, as far as the samples have not measured that share. */
export function unseenShare(estimation: Estimation, loss: string): number {
  const { steady, scenario } = estimation;
  if (loss.endsWith('\nmissed')) {
    const simulated = sumOf(
      steadyOutcomes(estimation),
      ({ amounts }) => amounts[loss.replace(/missed$/, 'simulated')] ?? 0,
    );
    return estimation.sumOver(steady, loss) > 0 ? 0 : Math.min(1, RULE_OF_THREE / simulated);
  }
  if (estimation.sumOver(steady, loss) > 0) return 0;
  const clients = scenario.clients.filter((client) => countsIn(loss, client, estimation));
  const requestsOf = ({ name }: ClientSpec): number => estimation.whole(lossOfClient(name));
  const within = (loss === 'bad' && scenario.objective?.within) || Infinity;
  return (
    sumOf(clients, (client) => requestsOf(client) * unseenOfClient(estimation, client, within)) /
      sumOf(clients, requestsOf) || 0
  );
}

/** What the stated errors, timeouts and limits predict for steady time: the loss in a run, and the failures in the samples so far. */
export function statedLoss(estimation: Estimation, loss: string): Record<'inRun' | 'inSamples', number> {
  const { scenario } = estimation;
  const outcomes = steadyOutcomes(estimation);
  const simulated = outcomes.flatMap((outcome) => Object.entries(outcome.simulated));
  const clients = scenario.clients
    .filter((client) => countsIn(loss, client, estimation))
    .map((client) => ({
      share: statedFailures(scenario, outcomes, client, client.kind === 'probe' && client.path !== undefined),
      requests: estimation.whole(lossOfClient(client.name)),
      sampled: sumOf(simulated, ([name, count]) => (name.startsWith(`${client.name}.`) ? count : 0)),
    }));
  const lost = sumOf(clients, ({ share, requests }) => share * requests);
  return {
    inRun: (estimation.whole(loss) * lost) / sumOf(clients, ({ requests }) => requests),
    inSamples: sumOf(clients, ({ share, sampled }) => share * sampled),
  };
}

/** Whether the client's requests are part of the loss. */
export function countsIn(
  loss: string,
  { name, kind }: ClientSpec,
  { scenario }: Pick<Estimation, 'scenario'>,
): boolean {
  const [, subject] = loss.split('\n');
  if (subject !== undefined) return subject === name || subject.startsWith(`${name}.`);
  if (loss === 'bad') return scenario.objective?.clients.includes(name) === true;
  return (kind === 'probe') === (loss === 'down' || scenario.clients.every((each) => each.kind === 'probe'));
}

/** The other clients of its target are evidence too: their latencies have the same tail, and what they lose, it may lose. */
function unseenOfClient(estimation: Estimation, client: ClientSpec, within: number): number {
  const outcomes = steadyOutcomes(estimation);
  const alike = estimation.scenario.clients.filter(({ target }) => target === client.target);
  const operations = [...new Set(outcomes.flatMap(({ latency }) => Object.keys(latency)))];
  const longestWait = client.retry.limitLast ? client.attemptTimeout : client.timeout;
  const tails = alike.flatMap((other) =>
    operations
      .filter((name) => name.startsWith(`${other.name}.`))
      .map((name) => {
        const latencies = createHistogram();
        for (const { latency } of outcomes) if (name in latency) latencies.merge(latency[name]);
        const simulated = sumOf(outcomes, (outcome) => outcome.simulated[name] ?? 0);
        return {
          other,
          simulated,
          share: tailBeyond(latencies, simulated, toSeconds(Math.min(longestWait, within))),
        };
      }),
  );
  const all = sumOf(tails, ({ simulated }) => simulated);
  const own = sumOf(tails, ({ other, simulated }) => (other === client ? simulated : 0));
  const losses = alike.map(({ name }) => lossOfClient(name));
  const ofOthers =
    sumOf(losses, (each) => estimation.sumOver(estimation.steady, each)) /
    sumOf(losses, (each) => estimation.whole(each));
  const timeouts = Math.min(
    RULE_OF_THREE / all,
    sumOf(tails, ({ simulated, share }) => (simulated * share) / all),
  );
  const hasPath = client.kind === 'probe' && client.path !== undefined;
  const stated = statedFailures(estimation.scenario, outcomes, client, hasPath);
  return Math.min(1, RULE_OF_THREE / own, timeouts + stated + 2 * ofOthers) || 0;
}

function tailBeyond(latencies: Histogram, simulated: number, timeout: number): number {
  let share = 0.01;
  while ((share / 10) * simulated >= BEYOND_MIN) share /= 10;
  const lower = latencies.quantile(1 - 10 * share);
  const upper = latencies.quantile(1 - share);
  if (!(upper > lower && lower > 0 && timeout < Infinity)) return 0;
  return share * pow(10, -Math.max(0, ln(timeout / upper)) / ln(upper / lower));
}

/** See `FailureModel.burstLoss`: at the busiest server of these samples of steady time. */
export function burstLossOf(
  scenario: Scenario,
  outcomes: readonly SampleOutcome[],
  spec: ServiceSpec,
): BurstLoss | undefined {
  const losses = outcomes.flatMap(({ load, utilization }) => {
    const nodes = load[spec.name] ?? [];
    const perSecond = Math.max(0, ...nodes.map(({ requestsPerSecond }) => requestsPerSecond));
    if (perSecond === 0) return [];
    const { slots, servers } = utilization[spec.name];
    const skew = Math.max(1, (perSecond * servers) / sumOf(nodes, ({ requestsPerSecond }) => requestsPerSecond));
    const use = { perSecond, cores: Math.max(...nodes.map(({ busyShare }) => busyShare)), slots: skew * slots };
    return kindOf(spec).failures?.burstLoss?.(spec, use, scenario) ?? [];
  });
  return losses.sort((a, b) => b.share - a.share)[0];
}

type Call = Pick<ClientSpec, 'target' | 'timeout' | 'attemptTimeout' | 'retry'>;

/** The chance that a single attempt of the call fails in the steady state. */
export const failingAttempts = (scenario: Scenario, outcomes: readonly SampleOutcome[], call: Call): number =>
  statedFailures(scenario, outcomes, { ...call, retry: { ...call.retry, attempts: 1 } }, false);

/** The chance that a call fails, by the errors, timeouts and limits on its path. `hasPath`: it makes every call of its target. */
function statedFailures(scenario: Scenario, outcomes: readonly SampleOutcome[], first: Call, hasPath: boolean): number {
  return callFailureChance(scenario.services, first, hasPath, (spec) => ({
    utilization: Math.max(...outcomes.map((outcome) => outcome.utilization[spec.name]?.slots ?? 0)),
    inBursts: burstLossOf(scenario, outcomes, spec)?.share ?? 0,
  }));
}

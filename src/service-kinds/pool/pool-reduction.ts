/**
 * A pool under a part of its load, in a reduced sample of an estimate by incidents. Unless the incident hits it, it also keeps only that
 * part of its machines, which leaves the load of each server about the same. Its servers get no health checks that they would pass.
 * With the whole load, the first checks have to show that.
 */

import { balancerDeclares } from '../../algorithms/balancing/registry.ts';
import { disciplineNamed } from '../../algorithms/queueing/registry.ts';
import { mostAttempts, withScaledBudget } from '../../algorithms/retry/budgets.ts';
import { toSeconds } from '../../core/time.ts';
import { peakCalls } from '../../engine/service-runtime/calls/peak-calls.ts';
import type { CallSpec } from '../../engine/service-runtime/egress.ts';
import type { Involvement, LoadReduction, ServiceStrain } from '../../engine/service-runtime/failure-model.ts';
import type { SystemSpec } from '../../engine/service-runtime/service-kind.ts';
import { whyChecksAreLate } from './extrapolation/late-checks.ts';
import { createPlacement } from './placement.ts';
import type { PoolSpec } from './pool.ts';
import { isGuided } from './releases/release.ts';

/** Fewer slots would fill up by chance. */
const SLOTS_MIN = 8;
/** Slots are spare if the mean number of busy ones is this many standard deviations below their number. */
const SPARE_DEVIATIONS = 4;
/** With fewer keys or entries, the hit rate of a cache would change. */
const KEYS_MIN = 50;
const ENTRIES_MIN = 20;

/** These send a failed server its share of the requests at any load. One that counts requests in flight avoids it sooner if it has more. */
const BLIND_BALANCERS: ReadonlySet<unknown> = new Set([
  ...['round-robin', 'smooth-weighted-round-robin', 'random', 'weighted-random'],
  ...['ring-hash', 'maglev', 'rendezvous', 'jump-hash'],
]);

/** These give all servers of one weight the same load. */
const EVEN_BALANCERS: ReadonlySet<unknown> = new Set(['round-robin', 'random']);

export const poolReduction: LoadReduction<PoolSpec> = {
  leastShare(spec, involvement, system, strain) {
    if (countsRequests(spec, involvement)) return 1;
    const { isDisturbed, awaitsDisturbed } = involvement;
    const machineShare = keptMachines(spec, 0, involvement, system) / spec.initial;
    const mayFill = awaitsDisturbed && (strain === undefined || !hasSpareSlots(spec, involvement, system, strain));
    const forSlots = mayFill ? Math.min(1, SLOTS_MIN / spec.concurrency) * machineShare : 0;
    if (spec.cache === undefined || !(isDisturbed || awaitsDisturbed)) return forSlots;
    const keys = system.clients.filter(({ kind }) => kind !== 'probe').map((client) => client.keys.count);
    return Math.max(forSlots, KEYS_MIN / Math.min(...keys), ENTRIES_MIN / spec.cache.capacity);
  },
  reduce(spec, share, involvement, system) {
    const { nodes, weights, initial, concurrency, queue, calls, cache, routing } = spec;
    const checks = routing.healthChecks;
    const mayFail = involvement.mayLookDown || checks?.queued === true || whyChecksAreLate(spec, system) !== undefined;
    const readyServersPass = checks !== undefined && !mayFail;
    const skipsReady = share < 1 ? ('always' as const) : ('if reliable' as const);
    const healthChecks = checks && (involvement.isDisturbed || share === 1) ? { ...checks, skipsReady } : undefined;
    const kept = keptMachines(spec, share, involvement, system);
    const perServer = (share * initial) / kept;
    const scaled = (count: number): number => Math.max(Math.min(count, SLOTS_MIN), Math.ceil(count * perServer));
    const placement = createPlacement(spec, system.topology.nodes);
    const machines = kept < initial ? placement.toStart(placement.machines, [], kept) : undefined;
    return {
      ...spec,
      ...(machines && {
        nodes: machines.map((i) => nodes[i]),
        weights: machines.map((i) => weights[i]),
        initial: kept,
      }),
      ...(readyServersPass && { routing: { ...routing, healthChecks } }),
      concurrency: scaled(concurrency),
      queue: { ...queue, limit: scaled(queue.limit) },
      calls: calls.map((call) => withScaledBudget(call, perServer)),
      ...(cache && { cache: { ...cache, capacity: Math.ceil(cache.capacity * share) } }),
    };
  },
};

/** Whether its reaction to the incident depends on the number of requests. Callers also judge its servers by the failures behind them. */
function countsRequests(
  { routing, queue, scaling, releases, startUp }: PoolSpec,
  { isDisturbed }: Involvement,
): boolean {
  if (routing.circuitBreaker !== undefined || routing.outlierEjection !== undefined) return true;
  if (disciplineNamed(queue.discipline).sharesCores || balancerDeclares(routing, 'sendsProbes')) return true;
  const isBlind = BLIND_BALANCERS.has(routing.balancer === 'nearest' ? routing.options.over : routing.balancer);
  const isJudged = releases.some(
    (each) => (each.bad?.load ?? 0) > 0 || (isGuided(each) && each.analysis !== undefined),
  );
  return isDisturbed && (!isBlind || isJudged || scaling !== undefined || startUp.slowdown > 0 || Boolean(startUp.cpu));
}

/**
 * Whether its slots cannot fill up, even if every call to a disturbed service waits for its whole timeout and all callers retry. The
 * number of busy slots has a Poisson distribution, whose mean follows from Little's law.
 */
function hasSpareSlots(
  { name, initial, concurrency, calls, routing, cache }: PoolSpec,
  { awaited }: Involvement,
  system: SystemSpec,
  { lost, utilization }: ServiceStrain,
): boolean {
  if (cache !== undefined || !EVEN_BALANCERS.has(routing.balancer) || lost >= 1) return false;
  const waitingFor = ({ share, timeout }: CallSpec): number =>
    share * toSeconds(timeout) * peakCalls(system, name, ({ retry }) => mostAttempts(retry, timeout));
  const waiting = calls.reduce((sum, call) => sum + (awaited.includes(call.target) ? waitingFor(call) : 0), 0);
  const busy = utilization * concurrency + waiting / (initial * (1 - lost));
  return busy + SPARE_DEVIATIONS * Math.sqrt(busy) <= concurrency;
}

/** All of its servers, unless they are interchangeable, have their machines to themselves, and are not hit. Every zone keeps one. */
function keptMachines(spec: PoolSpec, share: number, { isDisturbed }: Involvement, { topology }: SystemSpec): number {
  const { name, initial, weights, scaling, cache, routing } = spec;
  const plans = spec.nodes.map((node) => topology.nodes[node]);
  const [{ machine: first }] = plans;
  const areAlike = plans.every(
    ({ owner, machine }, i) =>
      owner === name && weights[i] === weights[0] && machine.cores === first.cores && machine.speed === first.speed,
  );
  // With zone-local routing, the load of a server depends on how many others its zone has.
  if (routing.options.by === 'zone') return initial;
  if (isDisturbed || !areAlike || scaling !== undefined || cache !== undefined) return initial;
  return Math.min(initial, Math.max(2, new Set(plans.map(({ zone }) => zone)).size, Math.ceil(initial * share)));
}

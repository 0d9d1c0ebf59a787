/**
 * Regenerative cycles of a service's stored data under failure biasing. A cycle begins with the first failure of a cluster whose data
 * is complete. For the estimate it ends when that state is reached again, or at the first loss. The ratio of losses to time is then
 * the inverse of the mean time to data loss.
 */

import { randomInteger, randomStream } from '../../../core/random/random-stream.ts';
import { type Micros, SECOND, YEAR } from '../../../core/time.ts';
import { createCluster } from '../../../engine/cluster/create-cluster.ts';
import { Kernel } from '../../../engine/kernel/kernel.ts';
import { createTrace } from '../../../engine/kernel/trace.ts';
import { sectionOf } from '../../../engine/measure/metric-family.ts';
import { type Cycle, type CycleMoments, momentsOf } from '../../../engine/measure/rare-events/cycle-moments.ts';
import type { RunResult } from '../../../engine/measure/result.ts';
import type { DurabilityModel } from '../../../engine/service-runtime/durability-model.ts';
import { kindOf } from '../../../engine/service-runtime/registry.ts';
import type { RareEventsSpec, Scenario } from '../../../scenario/scenario.ts';
import { Channels } from '../../install-channels.ts';
import { type BiasedFaults, biasFaults } from './biased-faults.ts';

/** Virtual time is exact for 285 years. A new cluster is built after the first of these times. */
const TIMES = { lastBeginning: 100 * YEAR, end: 280 * YEAR } as const;
/** A cycle with more failures is cut off: such a cluster is hardly ever complete. */
const FAILURES_MAX = 10_000;
const SEEDS = 0x1_0000_0000;

interface LossWorld {
  readonly kernel: Kernel;
  readonly model: DurabilityModel;
  readonly faults: BiasedFaults;
  /** The losses before the present cycle. */
  lostBefore: number;
}

function buildWorld(scenario: Scenario, name: string, seed: number, bias: number): LossWorld {
  const { topology, services, faults } = scenario;
  const kernel = new Kernel();
  const trace = createTrace();
  const cluster = createCluster(kernel, trace, topology, seed, undefined, Channels.of(scenario)?.plan);
  const parts = { kernel, trace, cluster, seed };
  const models = services.flatMap((spec) => kindOf(spec).durability?.(spec, parts) ?? []);
  const model = models.find(({ view }) => view.name === name) as DurabilityModel;
  cluster.boot();
  const world: LossWorld = {
    kernel,
    model,
    lostBefore: 0,
    faults: biasFaults({ ...parts, services: models.map(({ view }) => view) }, faults, {
      bias,
      failuresMax: 2 * model.failuresToLose,
      reached: () => model.lost() > world.lostBefore,
      exposure: model.exposure,
      skipsIdleTime: true,
    }),
  };
  return world;
}

/** Undefined if the cycle was cut off. */
function simulateCycle(world: LossWorld): Cycle | undefined {
  const { kernel, model, faults } = world;
  const eventsBefore = kernel.events;
  let loss: { readonly time: Micros; readonly amount: number } | undefined;
  world.lostBefore = model.lost();
  model.reset();
  faults.beginCycle();
  do {
    const next = Math.min(kernel.nextScheduled, model.nextEvent());
    if (next > TIMES.end || faults.failures > FAILURES_MAX) return undefined;
    kernel.run(next);
    if (model.lost() > world.lostBefore) loss ??= { time: kernel.now, amount: model.lost() - world.lostBefore };
  } while (faults.firstInjection === undefined || !faults.quiet() || !model.isSettled());
  const end = loss?.time ?? kernel.now;
  const weight = faults.likelihoodRatio()(end);
  return {
    busySeconds: (end - faults.firstInjection) / SECOND,
    weight,
    events: kernel.events - eventsBefore,
    incidents: loss === undefined ? [] : [{ segments: [{ cause: 'loss', seconds: loss.amount }], weight }],
  };
}

/** Undefined if `goesOn` stopped it. It stops at the first cycle that is cut off. */
function simulateLosses(
  scenario: Scenario,
  name: string,
  seed: number,
  { cycles: wanted, bias }: RareEventsSpec,
  goesOn: (share: number) => boolean,
): CycleMoments | undefined {
  const seeds = randomStream(seed, 'rare-events/seeds');
  const build = (): LossWorld => buildWorld(scenario, name, randomInteger(seeds, SEEDS), bias);
  let world = build();
  const restSeconds = 1 / world.faults.restRate / SECOND;
  const cycles: Cycle[] = [];
  while (cycles.length < wanted) {
    if (world.kernel.now > TIMES.lastBeginning) world = build();
    const cycle = simulateCycle(world);
    if (cycle === undefined) return { ...momentsOf(cycles, restSeconds), cutOff: 1 };
    cycles.push(cycle);
    if (!goesOn(cycles.length / wanted)) return undefined;
  }
  return momentsOf(cycles, restSeconds);
}

/** Adds `losses` to the measurements of each service. Every service must have a durability model. Undefined if `goesOn` stopped it. */
export function withLosses(
  result: RunResult,
  scenario: Scenario,
  spec: RareEventsSpec,
  goesOn: (share: number) => boolean,
): RunResult | undefined {
  let extended = result;
  for (const [index, service] of scenario.services.entries()) {
    const { name } = service;
    const family = kindOf(service).metrics;
    const progress = (share: number): boolean => goesOn((index + share) / scenario.services.length);
    const losses = simulateLosses(scenario, name, result.seed, spec, progress);
    if (losses === undefined) return undefined;
    if (family === undefined) continue;
    const section = sectionOf(extended, family) as Readonly<Record<string, object>>;
    extended = { ...extended, [family.section]: { ...section, [name]: { ...section[name], losses } } };
  }
  return extended;
}

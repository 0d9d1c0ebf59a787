/**
 * Leaders by lease on the whole simulation, again and again: two workers, of which one leads, and one waits. One simulation
 * for all of them; its random streams go on.
 */
import { SECOND, toSeconds } from '../../src/core/time.ts';
import { betweenGroups, impairRoutes, othersThan } from '../../src/engine/faults/routes.ts';
import type { NodeId } from '../../src/engine/kernel/observation.ts';
import { buildSimulation, type Simulation } from '../../src/simulation/build-simulation.ts';
import { loadScenario } from './load-scenario.ts';

/** Long enough for whoever was away to wait for the lease like anybody else. */
const SETTLE = 30 * SECOND;
/** Longer than any lease. */
const TAKEOVER_TIMEOUT = 60 * SECOND;

interface Bench {
  readonly simulation: Simulation;
  /** Lets some time pass, of random length, and says who leads then. */
  settle(): NodeId;
}

function openBench(seed: number): Bench {
  const simulation = buildSimulation(loadScenario('leader-leases'), seed);
  const { kernel, workerGroups } = simulation;
  let phase = 0;
  return {
    simulation,
    settle() {
      // Evenly over the two seconds from one renewal to the next.
      phase = (phase + 0.618_034) % 1;
      kernel.run(kernel.now + SETTLE + Math.round(2 * SECOND * phase));
      const leader = workerGroups[0].leader();
      if (leader === undefined) throw new Error(`no leader after ${toSeconds(SETTLE)} s (seed ${seed})`);
      return leader;
    },
  };
}

/** Seconds from a crash of the leader to the next one. */
export function simulateTakeovers(count: number, seed: number): number[] {
  const { simulation, settle } = openBench(seed);
  const { kernel, cluster, trace } = simulation;
  const times: number[] = [];
  let crashedAt = 0;
  trace.subscribe('protocol', ({ time, service, event }) => {
    if (service !== 'workers' || event.type !== 'role' || event.role !== 'leader' || crashedAt === 0) return;
    times.push(toSeconds(time - crashedAt));
    crashedAt = 0;
  });
  while (times.length < count) {
    const leader = settle();
    crashedAt = kernel.now;
    cluster.crash(leader);
    kernel.run(kernel.now + TAKEOVER_TIMEOUT);
    if (crashedAt > 0) throw new Error(`no leader ${toSeconds(TAKEOVER_TIMEOUT)} s after a crash (seed ${seed})`);
    cluster.restart(leader);
  }
  return times;
}

/** How many of `count` leaders that were cut off still led when another did whose clock ran `ratio` times as fast. */
export function simulateSkew(ratio: number, count: number, seed: number): number {
  const { simulation, settle } = openBench(seed);
  const { kernel, cluster, workerGroups, trace } = simulation;
  const leading = new Set<NodeId>();
  let together = false;
  trace.subscribe('protocol', ({ service, node, event }) => {
    if (service !== 'workers' || event.type !== 'role') return;
    if (event.role === 'leader') leading.add(node);
    else leading.delete(node);
    together ||= leading.size > 1;
  });
  let overlaps = 0;
  for (let i = 0; i < count; i++) {
    const leader = settle();
    const [other] = workerGroups[0].replicas().filter((node) => node !== leader);
    const slowDown = cluster.driftClock(other, (ratio - 1) * 1e6);
    // On its fast clock, too, it has to have seen the record by then.
    kernel.run(kernel.now + SETTLE);
    together = false;
    const heal = impairRoutes(cluster, betweenGroups([leader], othersThan(cluster, [leader])), { blocked: true });
    kernel.run(kernel.now + TAKEOVER_TIMEOUT);
    if (together) overlaps++;
    heal();
    slowDown();
  }
  return overlaps;
}

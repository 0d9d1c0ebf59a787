/**
 * Periods from a crash until the first member probes whoever crashed, where each draws its target: 1/(1 − (1 − 1/(n − 1))ⁿ⁻¹),
 * which tends to e/(e − 1).
 *
 * Source: Das, Gupta and Motivala, "SWIM" (DSN 2002), §3.1.
 */
import { SECOND } from '../../../src/core/time.ts';
import { buildSimulation } from '../../../src/simulation/build-simulation.ts';
import type { Check } from '../check.ts';
import { loadScenario } from '../load-scenario.ts';
import { estimate } from '../statistics.ts';

const MEMBERS = 10;
const PERIOD = SECOND;
/** Whoever was away is back in everybody's eyes. */
const SETTLE = 2 * SECOND;

function periodsToDetection(crashes: number, size: number): number[] {
  const members = loadScenario('members', [
    ['services.members.detector.swim.targets', 'random'],
    ['topology.nodes', String(size)],
  ]);
  const { kernel, cluster, trace, scenario } = buildSimulation(members, 1);
  const servers = scenario.topology.nodes.filter(({ role }) => role === 'server');
  const periods: number[] = [];
  let phase = 0;
  let crashedAt = Number.POSITIVE_INFINITY;
  trace.subscribe('suspicion', ({ time }) => {
    if (time < crashedAt) return;
    // A probe that fails has taken a period itself.
    periods.push(Math.max(1, Math.ceil((time - crashedAt) / PERIOD - 1)));
    crashedAt = Number.POSITIVE_INFINITY;
    kernel.stop();
  });
  while (periods.length < crashes) {
    phase = (phase + 0.618_034) % 1;
    kernel.run(kernel.now + SETTLE + Math.round(phase * PERIOD));
    const { id } = servers[periods.length % servers.length];
    crashedAt = kernel.now;
    cluster.crash(id);
    kernel.run(kernel.now + 100 * PERIOD);
    cluster.restart(id);
  }
  return periods;
}

export const swimDetection: Check = {
  name: 'detection/swim',
  title: 'SWIM: periods from a crash to the first probe, ten members with random probe targets',
  source: 'Das, Gupta and Motivala 2002: closed form',
  exercised: 'whole simulator: members.yaml',
  nullModel: 'a crashed member is always probed in the first period',
  figures: [{ quantity: 'mean, periods', expected: 1.53, nullValue: 1, tolerance: { kind: 'relative', by: 0.02 } }],
  trials: { full: 5000, short: 400 },
  simulate: (trials) => [estimate(periodsToDetection(trials, MEMBERS))],
};

export const swimAmongMany: Check = {
  ...swimDetection,
  name: 'detection/swim-100',
  title: 'SWIM: periods from a crash to the first probe, a hundred members',
  figures: [{ quantity: 'mean, periods', expected: 1.5773, nullValue: 1, tolerance: { kind: 'relative', by: 0.02 } }],
  trials: { full: 5000, short: 40 },
  simulate: (trials) => [estimate(periodsToDetection(trials, 100))],
};

/**
 * Recovery from backups that are taken every T and take d each. Damage at a random time loses work that is uniform on [d, T + d). A
 * restore of D bytes at the rate B ends t_detect + D/B after the damage.
 */

import { backupFamily, type RunBackups, type RunRestore } from '../../../src/engine/measure/backups/backup-metrics.ts';
import { sectionOf } from '../../../src/engine/measure/metric-family.ts';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { runScenario } from '../../../src/simulation/run-scenario.ts';
import type { Check } from '../check.ts';
import { estimate } from '../statistics.ts';

/** Seconds. The store has 60 GB, which are backed up at 100 MB/s and restored at 2 GB/s. */
const [T, D, DETECT, TRANSFER] = [3600, 600, 120, 30];

/** The damage falls into a random point of a period, and the schedule has recovered before the next one. */
function restores(count: number): readonly RunRestore[] {
  const text = `
name: backups
duration: ${(count + 1) * 4}h
topology: {regions: {eu: {zones: [a]}, us: {zones: [b]}}}
services: {db: {kind: replicated-store, consensus: raft, instances: 1, zones: [a]}}
clients: {probes: {kind: probe, target: db, every: 1min, from: zone a}}
backups: {db: {size: 60GB, full: ${T}s, bandwidth: 100MB/s, restore: {decide: 0s, bandwidth: 2GB/s}}}
faults: [{corrupt-data: nodes of db, detect: ${DETECT}s, every: {uniform: 3h..4h}, limit: ${count}}]`;
  const parsed = parseScenario({ name: 'backups', text, sha256: '' });
  if (!parsed.ok) throw new Error(parsed.problems.map(({ message }) => message).join('; '));
  return (sectionOf(runScenario(parsed.scenario, 1), backupFamily) as Record<string, RunBackups>).db.restores;
}

const SIGMAS = { kind: 'sigma', by: 4 } as const;

export const backupRecovery: Check = {
  name: 'backups/rpo-and-rto',
  title: 'Lost work and time to recovery with periodic backups',
  source: 'closed forms: lost work is uniform on [d, T + d), and RTO = t_detect + D/B',
  exercised: 'whole simulator: hourly backups that take 10 min, and silent corruption at random times',
  nullModel: 'backups and restores take no time; for the variance, every restore loses the same',
  figures: [
    { quantity: 'mean lost work, s', expected: D + T / 2, nullValue: T / 2, tolerance: SIGMAS },
    { quantity: 'variance of the lost work, s²', expected: (T * T) / 12, nullValue: 0, tolerance: SIGMAS },
    {
      quantity: 'share of the restores within [d, T + d)',
      expected: 1,
      nullValue: 1 - D / T,
      tolerance: { kind: 'absolute', by: 0 },
    },
    {
      quantity: 'mean RTO, s',
      expected: DETECT + TRANSFER,
      nullValue: DETECT,
      tolerance: { kind: 'absolute', by: 0.001 },
    },
  ],
  trials: { full: 600, short: 60 },
  simulate(trials) {
    const all = restores(trials);
    const lost = all.map(({ rpo }) => rpo);
    return [
      estimate(lost),
      estimate(lost.map((each) => (each - D - T / 2) ** 2)),
      { value: lost.filter((each) => each >= D && each < T + D).length / trials },
      { value: estimate(all.map(({ rto }) => rto)).value },
    ];
  },
};

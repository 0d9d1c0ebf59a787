/** Runs in which machines get another version of the protocol. */

import { describe, expect, it } from 'vitest';
import { parseScenario } from '../../../src/scenario/parse-scenario.ts';
import { printScenario } from '../../../src/scenario/print/print-scenario.ts';
import { createCampaign } from '../../../src/search/hunt/campaign.ts';
import { drawPlan } from '../../../src/search/hunt/draw-plan.ts';
import type { HuntSpace } from '../../../src/search/hunt/hunt-space.ts';
import type { Plan, PlannedAdminOperation } from '../../../src/search/hunt/plan.ts';
import { buildPlan } from '../../../src/search/hunt/plan-source.ts';
import { planToScenario } from '../../../src/search/hunt/plan-to-scenario.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { preservesFaultModel } from '../../../src/search/hunt/shrink/preserves-fault-model.ts';
import { breadth } from '../../full.ts';
import { RAFT } from './raft-space.ts';

const UPGRADE: HuntSpace = { ...RAFT, upgrade: ['raft', 'raft-2'] };
const RUNS = breadth({ ci: 60, full: 120 });

describe('a hunt with an upgrade', () => {
  it('finds nothing in the correct pair, and has every sort of run', () => {
    const campaign = createCampaign(UPGRADE, { seed: 1 });
    const seen = { upgraded: 0, back: 0, finalized: 0 };
    for (let run = 0; run < RUNS; run++) {
      const trial = campaign.next()!;
      const plan = buildPlan(UPGRADE, trial);
      const told = new Set<string>();
      const outcome = runPlan(plan, {
        watch: (trace) =>
          trace.subscribe('upgrade', ({ change, version }) => {
            if (change === 'finalized') told.add('finalized');
            else told.add(version === 'raft' ? 'back' : 'upgraded');
          }),
      });
      for (const sort of ['upgraded', 'back', 'finalized'] as const) if (told.has(sort)) seen[sort]++;
      expect(campaign.feed(trial, outcome, plan)).toEqual([]);
    }
    // Expected: 100, 45 and 25 of 120.
    expect(seen.upgraded).toBeGreaterThan(RUNS / 2);
    expect(seen.back).toBeGreaterThan(RUNS / 10);
    expect(seen.finalized).toBeGreaterThan(RUNS / 15);
  });

  it('never goes back once a version is to be finalized', () => {
    for (let seed = 0; seed < 200; seed++) {
      const { adminOperations } = drawPlan(UPGRADE, seed);
      const final = adminOperations.findIndex(({ type }) => type === 'finalize');
      const after = final < 0 ? [] : adminOperations.slice(final);
      expect(after.filter(({ version }) => version === 'raft')).toEqual([]);
    }
  });

  it('does not shrink to an upgrade that no protocol tolerates', () => {
    const restart = (at: number, version: string): PlannedAdminOperation => ({
      at,
      type: 'restart',
      nodes: [0],
      version,
    });
    const finalize: PlannedAdminOperation = { at: 5, type: 'finalize', nodes: [], version: 'raft-2' };
    const plan = { ...drawPlan(UPGRADE, 1), healing: undefined, faults: [], operations: [] };
    const before: Plan = { ...plan, adminOperations: [restart(1, 'raft-2'), restart(2, 'raft'), finalize] };
    expect(preservesFaultModel({ ...before, adminOperations: [restart(2, 'raft'), finalize] }, before, false)).toBe(
      true,
    );
    expect(preservesFaultModel({ ...before, adminOperations: [finalize, restart(6, 'raft')] }, before, false)).toBe(
      false,
    );
  });

  it('writes scenarios that say the same', () => {
    const plans = Array.from({ length: 20 }, (_, seed) => drawPlan(UPGRADE, seed));
    const plan = plans.find(({ adminOperations }) => adminOperations.some(({ type }) => type === 'restart'));
    const scenario = planToScenario({ ...plan!, seed: 1 });
    const parsed = parseScenario({ name: 'upgrade.yaml', text: printScenario(scenario), sha256: '' });
    expect(parsed.ok && parsed.scenario.services).toEqual(scenario.services);
  });
});

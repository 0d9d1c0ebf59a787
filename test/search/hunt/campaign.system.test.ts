import { describe, expect, it } from 'vitest';
import { type Campaign, createCampaign, type Trial } from '../../../src/search/hunt/campaign.ts';
import type { Finding } from '../../../src/search/hunt/finding.ts';
import type { PlanOutcome } from '../../../src/search/hunt/plan-outcome.ts';
import { buildPlan } from '../../../src/search/hunt/plan-source.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';
import { breadth } from '../../full.ts';
import { RAFT } from './raft-space.ts';

/** As if runs met the state of their number, and every 50th broke something. */
const pretend = ({ run }: Trial): PlanOutcome => ({
  violations: run % 50 === 49 ? [{ property: 'broken', seed: 1, atSeconds: 1, detail: `run ${run}` }] : [],
  states: [run, run % 10],
  fingerprint: '',
  events: 1,
});

/** Makes `runs` runs, `lanes` at a time, those under way finished last first. */
function play(campaign: Campaign, runs: number, lanes: number): { trials: Trial[]; findings: Finding[] } {
  const trials: Trial[] = [];
  const findings: Finding[] = [];
  let under: Trial[] = [];
  while (trials.length < runs || under.length > 0) {
    const trial = trials.length < runs && under.length < lanes ? campaign.next() : undefined;
    if (trial === undefined) {
      for (const done of under.reverse()) findings.push(...campaign.feed(done, pretend(done)));
      under = [];
    } else {
      trials.push(trial);
      under.push(trial);
    }
  }
  return { trials, findings };
}

describe('a campaign', () => {
  it('proposes the same runs, whatever order their outcomes come in', () => {
    const one = play(createCampaign(RAFT, { seed: 3, guided: true }), 600, 1);
    const many = play(createCampaign(RAFT, { seed: 3, guided: true }), 600, 40);
    expect(many.trials).toEqual(one.trials);
    expect(many.findings).toEqual(one.findings);
    expect(one.trials.map(({ run }) => run)).toEqual(Array.from({ length: 600 }, (_, run) => run));
    expect(one.findings.map(({ run }) => run)).toEqual(Array.from({ length: 12 }, (_, i) => 50 * i + 49));
    expect(play(createCampaign(RAFT, { seed: 4, guided: true }), 600, 1).trials).not.toEqual(one.trials);
  });

  it('waits for the outcomes that the next runs depend on', () => {
    const campaign = createCampaign(RAFT, { seed: 3, guided: true });
    let proposed = 0;
    for (let trial = campaign.next(); trial !== undefined; trial = campaign.next()) proposed++;
    expect(proposed).toBe(192);
  });

  it('varies plans that reached something new, draws the rest, and goes on from where another ended', () => {
    const { trials } = play(createCampaign(RAFT, { seed: 3, guided: true }), 640, 8);
    expect(trials.slice(0, 192).every(({ near }) => near === undefined)).toBe(true);
    const varied = trials.slice(192).filter(({ near }) => near !== undefined).length;
    const prioritized = trials.slice(192).filter(({ byPriorities }) => byPriorities).length;
    expect(prioritized).toBe(Math.floor(448 / 6));
    // One in five of the others, within three standard deviations.
    expect(Math.abs(varied / (448 - prioritized) - 0.2)).toBeLessThan(0.057);
    const unguided = play(createCampaign(RAFT, { seed: 3 }), 400, 8).trials;
    expect(unguided.every(({ near }) => near === undefined)).toBe(true);
    expect(createCampaign(RAFT, { seed: 3, firstRun: 640 }).next()?.run).toBe(640);
  });

  it('begins anew now and then, and goes on from what its runs met since', () => {
    /** Nothing new, and so quickly done, but near the places looked at. */
    const outcome = (trial: Trial): PlanOutcome => ({ ...pretend(trial), ...(trial.run < 32_000 && { states: [] }) });
    const make = (campaign: Campaign, runs: number): Trial[] =>
      Array.from({ length: runs }, () => {
        const trial = campaign.next() as Trial;
        campaign.feed(trial, outcome(trial));
        return trial;
      });
    const goOn = ({ stage: { firstRun, met } }: Campaign) =>
      createCampaign(RAFT, { seed: 3, guided: true, firstRun, past: [...met] });
    const whole = createCampaign(RAFT, { seed: 3, guided: true });
    make(whole, 32_700);
    const before = goOn(whole);
    const trials = make(whole, 500);
    expect(whole.stage.firstRun).toBe(32_768);
    expect(whole.stage.met).toHaveLength(32_700 + 500 - 32_768);
    expect(make(before, 500)).toEqual(trials);
    expect(trials.some(({ run, near }) => run < 32_768 && near !== undefined)).toBe(true);
    expect(trials.slice(68, 68 + 192).every(({ near }) => near === undefined)).toBe(true);
    expect(make(goOn(before), 100)).toEqual(make(whole, 100));
  });

  it('hands out what was found out of order when no worker goes on', () => {
    const campaign = createCampaign(RAFT, { seed: 3, guided: true });
    const trials = Array.from({ length: 60 }, () => campaign.next() as Trial);
    expect(campaign.feed(trials[49], pretend(trials[49]))).toEqual([]);
    expect(campaign.flush().map(({ run }) => run)).toEqual([49]);
    expect(campaign.completed).toBe(0);
  });

  it('reports nothing on the correct Raft', () => {
    const campaign = createCampaign(RAFT, { seed: 1 });
    const runsMin = breadth({ ci: 60, full: 300 });
    for (let i = 0; i < 300 && (i < runsMin || campaign.states <= 1500); i++) {
      const trial = campaign.next() as Trial;
      expect(campaign.feed(trial, runPlan(buildPlan(RAFT, trial)))).toEqual([]);
    }
    expect(campaign.states).toBeGreaterThan(1500);
  });
});

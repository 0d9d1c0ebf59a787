/**
 * A campaign: what to try next, given what was found so far. Pure and steppable; what it proposes depends on (space, seed)
 * and on the outcomes fed to it, in the order of the runs, and not on how many threads ran them: runs are proposed in
 * batches, and a batch takes account only of those that lie a fixed number of batches before it.
 *
 * Plans that reach new states are kept and varied (coverage guidance); a share of the runs is always drawn anew. Plans that
 * break a property are not varied: one bug must not keep the campaign from finding others.
 *
 * Every `STAGE` runs the plans kept are forgotten and others are drawn: what runs depend on stays bounded, and whoever goes on
 * from where an earlier call ended needs no more than what the runs of the last stage met.
 */
import { randomStream } from '../core/random/random-stream.ts';
import { createCorpus, nameOf, timeOfMark } from './coverage/corpus.ts';
import { createDraw } from './draw/draw.ts';
import { endOfFaults } from './enforce-fault-model.ts';
import type { Finding } from './finding.ts';
import type { HuntSpace } from './hunt-space.ts';
import type { Plan } from './plan.ts';
import type { PlanOutcome } from './plan-outcome.ts';
import { buildPlan, type PlanSource } from './plan-source.ts';

export interface CampaignOptions {
  readonly seed: number;
  /** Where a stage begins, with all runs before it made. Default 0. */
  readonly firstRun?: number;
  /** What the runs from there on met that an earlier call has made: its `stage.met`. The campaign goes on behind them. */
  readonly past?: readonly MetStates[];
  /** Whether to vary plans that reached something new (default), or to draw all of them. */
  readonly guided?: boolean;
}

/** What a run met, as far as later ones depend on it. */
export interface MetStates {
  readonly states: readonly number[];
  /** Whether it broke a property. */
  readonly broken: boolean;
}

export interface Trial extends PlanSource {
  /** Numbers the runs of a campaign, from 0. */
  readonly run: number;
}

export interface Campaign {
  /** The next run; undefined until outcomes that it depends on have been fed. */
  next(): Trial | undefined;
  /**
   * What became of a run. In any order. Answers what has become certain by it, in the order of the runs. `plan`: its plan,
   * where somebody has it already; most are needed again.
   */
  feed(trial: Trial, outcome: PlanOutcome, plan?: Plan): readonly Finding[];
  /** What was fed out of order and waits for runs before it that nobody makes any more. */
  flush(): readonly Finding[];
  /** Runs of which everything before them is known too. */
  readonly completed: number;
  /** Distinct states among them. */
  readonly states: number;
  /** Of the last of them: where it began, and what its runs met that are completed. */
  readonly stage: { readonly firstRun: number; readonly met: readonly MetStates[] };
}

interface Known {
  readonly trial: Trial;
  readonly outcome: PlanOutcome;
  readonly plan: () => Plan;
}

const SEEDS = 2 ** 32;
const BATCH = 64;
const STAGE = 512 * BATCH;
/** A batch is proposed when all those more than so many before it are known. */
const AHEAD = 3;
/** The others vary what reached new states, and find a bug half as often: they are for what no fault pattern has thought of. */
const FRESH = 0.8;

/** Of a run of the past: which one it was, an earlier call has told. */
const KNOWN_VIOLATION = { property: '', seed: 0, atSeconds: 0, detail: '' };

export function createCampaign(space: HuntSpace, options: CampaignOptions): Campaign {
  const { seed, firstRun = 0, past = [], guided = true } = options;
  /** Of the runs that are proposed. */
  let stage = firstRun;
  let corpus = createCorpus();
  let draw = createDraw(randomStream(seed, `hunt/campaign/${firstRun}`));
  /** Drawn plans have consecutive seeds, which spreads them evenly over the fault patterns (`draw-plan.ts`). */
  let nextSeed = draw.integer(SEEDS);
  let completedStage = { firstRun, met: [] as MetStates[] };
  const known = new Map<number, Known>();
  const states = new Set<number>();
  let proposed = firstRun;
  let completed = firstRun;
  /** Runs before this one have gone into the corpus. */
  let learned = firstRun;

  const learnUpTo = (run: number): void => {
    for (; learned < run; learned++) {
      const entry = known.get(learned);
      known.delete(learned);
      if (entry === undefined || entry.outcome.violations.length > 0) continue;
      corpus.add(entry.plan, entry.outcome.states);
    }
  };
  const beginStage = (): void => {
    for (; learned < completed; learned++) known.delete(learned);
    stage = proposed;
    learned = proposed;
    corpus = createCorpus();
    draw = createDraw(randomStream(seed, `hunt/campaign/${stage}`));
    nextSeed = draw.integer(SEEDS);
  };
  const nextSource = (): PlanSource => {
    const isMutation = !draw.chance(FRESH) && guided;
    const [chosen, other] = isMutation ? [corpus.choose(draw), corpus.choose(draw)] : [];
    if (chosen === undefined || other === undefined) return { seed: nextSeed++ % SEEDS };
    const { plan, mark } = chosen;
    const reached = timeOfMark(mark, endOfFaults(plan));
    return { seed: draw.integer(SEEDS), near: { plan, other: other.plan, reached } };
  };

  const findingsOf = ({ trial, outcome, plan }: Known): Finding[] => {
    const [violation] = outcome.violations;
    return violation === undefined ? [] : [{ violation, plan: plan(), run: trial.run }];
  };

  const next = (): Trial | undefined => {
    if (proposed === stage + STAGE) beginStage();
    const batch = Math.floor((proposed - stage) / BATCH);
    const needed = stage + (batch - AHEAD + 1) * BATCH;
    if (completed < needed) return undefined;
    // Not of more, though more may be known by now: that would depend on who was faster.
    learnUpTo(needed);
    return { run: proposed++, ...nextSource() };
  };

  /** What has become certain by it, in the order of the runs. */
  const complete = (entry: Known): Known[] => {
    known.set(entry.trial.run, entry);
    const certain: Known[] = [];
    for (let each = known.get(completed); each !== undefined; each = known.get(completed)) {
      const { outcome } = each;
      if (completed === completedStage.firstRun + STAGE) completedStage = { firstRun: completed, met: [] };
      completedStage.met.push({ states: outcome.states, broken: outcome.violations.length > 0 });
      for (const mark of outcome.states) states.add(nameOf(mark));
      // Of an earlier stage than those that are proposed now.
      if (completed < learned) known.delete(completed);
      completed++;
      certain.push(each);
    }
    return certain;
  };

  for (const { states: met, broken } of past) {
    const trial = next();
    if (trial === undefined) throw new Error('runs of the past come in their order');
    const violations = broken ? [KNOWN_VIOLATION] : [];
    const outcome = { violations, states: met, fingerprint: '', events: 0 };
    complete({ trial, outcome, plan: () => buildPlan(space, trial) });
  }

  return {
    next,
    feed(trial, outcome, plan) {
      return complete({ trial, outcome, plan: () => plan ?? buildPlan(space, trial) }).flatMap(findingsOf);
    },
    flush: () => [...known.values()].filter(({ trial }) => trial.run >= completed).flatMap(findingsOf),
    get completed() {
      return completed;
    },
    get states() {
      return states.size;
    },
    get stage() {
      return completedStage;
    },
  };
}

/**
 * A campaign chooses the next run from the outcomes so far. It is pure and steppable. Its proposals depend on (space,
 * seed) and on the outcomes in run order, not on the number of threads: runs are proposed in batches, and a batch uses
 * only the outcomes from a fixed number of batches before it.
 *
 * The runs of a store are drawn from fault patterns or by random priorities. In the other search spaces,
 * plans that reach new states are kept and mutated, and a share of the runs is always newly drawn.
 * Plans that violate a property are not mutated, so that one bug does not keep the campaign from finding others.
 *
 * Every `STAGE` runs, the corpus is discarded. That bounds the history on which a run depends, so resuming a campaign
 * needs only the states reached in its last stage.
 */

import { murmur3 } from '../../core/hash.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { createCorpus, nameOf, timeOfMark } from './coverage/corpus.ts';
import { createDraw } from './draw/draw.ts';
import { endOfFaults } from './enforce-fault-model.ts';
import type { Finding } from './finding.ts';
import type { HuntSpace } from './hunt-space.ts';
import type { Plan } from './plan.ts';
import type { PlanOutcome } from './plan-outcome.ts';
import { buildPlan, type PlanSource, takesPriorities } from './plan-source.ts';
import { addTried, type TriedCounts } from './tried.ts';

export interface CampaignOptions {
  readonly seed: number;
  /** Where a stage begins, with all runs before it made. Default 0. */
  readonly firstRun?: number;
  /**
   * The `stage.met` of an earlier call: the states that its runs from `firstRun` on reached. The campaign resumes after
   * them.
   */
  readonly past?: readonly MetStates[];
  /** Whether to vary plans that reached something new. Default: `isGuided`. */
  readonly guided?: boolean;
}

/** The part of a run's outcome on which later runs depend. */
export interface MetStates {
  readonly states: readonly number[];
  /** Whether it broke a property. */
  readonly broken: boolean;
}

export interface Trial extends PlanSource {
  /** Numbers the runs of a campaign, from 0. */
  readonly run: number;
}

/** Sums over runs, which can be added in any order. Absent in journals of version 0.2.0. */
export interface RunTally {
  /** Runs whose history was too hard to check. */
  readonly undecided?: number;
  /** The sum of the hashes of the runs' numbers and fingerprints, modulo 2³². */
  readonly digest?: number;
  /** Absent in journals of version 0.3.0. */
  readonly tried?: TriedCounts;
}

export const addTallies = (a: RunTally, b: RunTally): RunTally => ({
  undecided: (a.undecided ?? 0) + (b.undecided ?? 0),
  digest: ((a.digest ?? 0) + (b.digest ?? 0)) >>> 0,
  tried: addTried(a.tried, b.tried),
});

export interface Campaign {
  /** The next run; undefined until outcomes that it depends on have been fed. */
  next(): Trial | undefined;
  /**
   * Records a run's outcome; runs may finish in any order. Returns the findings that are now final, in run order. Pass
   * `plan` if it is already built, because most plans are needed again.
   */
  feed(trial: Trial, outcome: PlanOutcome, plan?: Plan): readonly Finding[];
  /** Returns the findings that were fed out of order and still wait for earlier runs that will not be made. */
  flush(): readonly Finding[];
  /** The number of runs that are finished with no unfinished run before them. */
  readonly completed: number;
  /** Distinct states among them. */
  readonly states: number;
  /** Their sums, without the runs of `past`. */
  readonly tally: RunTally;
  /** The last stage: its first run, and the states that its completed runs reached. */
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
/** A batch is proposed once all batches more than this many before it have finished. */
const AHEAD = 3;
/**
 * The share of newly drawn plans. The others are mutations, which find a bug half as often but reach cases that no
 * fault pattern covers.
 */
const FRESH = 0.8;
/** One run in so many is drawn by random priorities. `FRESH` divides the others. */
const PRIORITIES_EVERY = 6;

/** A placeholder for the violation of a past run, which an earlier call has already reported. */
const KNOWN_VIOLATION = { property: '', seed: 0, atSeconds: 0, detail: '' };

/** Whether a hunt mutates the plans that reached something new. For a store, that found no more bugs. */
export const isGuided = (space: HuntSpace): boolean => !takesPriorities(space);

export function createCampaign(space: HuntSpace, options: CampaignOptions): Campaign {
  const { seed, firstRun = 0, past = [], guided = isGuided(space) } = options;
  /** The first run of the stage that is being proposed. */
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
  let tally: RunTally = {};

  const learnUpTo = (run: number): void => {
    for (; learned < run; learned++) {
      const entry = known.get(learned);
      known.delete(learned);
      if (!guided || entry === undefined || entry.outcome.violations.length > 0) continue;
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
    if (proposed % PRIORITIES_EVERY === 0 && takesPriorities(space))
      return { seed: murmur3(`${seed} ${proposed}`) >>> 0, byPriorities: true };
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
    // Use no later outcomes, even if they are known, or the result would depend on thread timing.
    learnUpTo(needed);
    return { run: proposed++, ...nextSource() };
  };

  /** Records an outcome, and returns those that are now final, in run order. */
  const complete = (entry: Known): Known[] => {
    known.set(entry.trial.run, entry);
    const certain: Known[] = [];
    for (let each = known.get(completed); each !== undefined; each = known.get(completed)) {
      const { outcome } = each;
      if (completed === completedStage.firstRun + STAGE) completedStage = { firstRun: completed, met: [] };
      completedStage.met.push({ states: outcome.states, broken: outcome.violations.length > 0 });
      for (const mark of outcome.states) states.add(nameOf(mark));
      // The run belongs to an earlier stage than the one being proposed.
      if (completed < learned) known.delete(completed);
      if (outcome.events > 0)
        tally = addTallies(tally, {
          undecided: Number(outcome.isUndecided === true),
          digest: murmur3(`${completed} ${outcome.fingerprint}`),
          tried: outcome.tried,
        });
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
    get tally() {
      return tally;
    },
    get stage() {
      return completedStage;
    },
  };
}

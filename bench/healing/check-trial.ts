/**
 * Compares a run with both faults against a control with only the second, seed by seed, in a sequential sign test. A harm stays suspect
 * while it has been clearly greater with at least half of the seeds and clearly smaller with none, so most trials need one seed.
 */
import { parseScenario } from '../../src/scenario/parse-scenario.ts';
import type { Scenario } from '../../src/scenario/scenario.ts';
import { type Trial, trialNumber, writeTrial } from './generate.ts';
import { HARMS, type Harm, type HarmName } from './harms.ts';
import { LASTING_STATES } from './lasting-state.ts';
import { type Observed, observe } from './observe.ts';

/** A suspect is a trace after so many seeds with a greater harm. Chance gives that for less than one harm in 2¹⁰. */
const GREATER_SEEDS = 10;
/** Relative, in addition to the harm's margin. */
const TOLERANCE = 0.2;
const REDRAWS_MAX = 30;

interface Comparison {
  readonly harm: HarmName;
  readonly healed: number;
  readonly control: number;
  readonly outcome: 'greater' | 'smaller' | 'alike';
}

export interface Verdict {
  /** Each with its values for the last seed. */
  readonly traces: readonly Comparison[];
  /** The names of the lasting states that have explained a greater harm. */
  readonly lasting: ReadonlySet<string>;
}

/** The first draw of this number that the parser accepts. */
export function acceptedTrial(number: number): Trial {
  for (let redraws = 0; redraws < REDRAWS_MAX; redraws++) {
    const trial = trialNumber(number, redraws);
    if (parseScenario(writeTrial(trial)).ok) return trial;
  }
  throw new Error(`every draw of trial ${number} is refused`);
}

function scenarioOf(trial: Trial, without?: 'first' | 'second'): Scenario {
  const parsed = parseScenario(writeTrial(trial, without));
  if (!parsed.ok) throw new Error(parsed.problems[0].message);
  return parsed.scenario;
}

function compare(trial: Trial, seed: number, suspects: readonly HarmName[], lasting: Set<string>): Comparison[] {
  const both = observe(scenarioOf(trial), seed);
  const secondAlone = observe(scenarioOf(trial, 'first'), seed);
  let firstAlone: Observed | undefined;
  return suspects.map((harm) => {
    const { of, margin, isTotal }: Harm = HARMS[harm];
    const exceeds = (a: number, b: number): boolean => a > b * (1 + TOLERANCE) + margin;
    const control = of(secondAlone, trial);
    let healed = of(both, trial);
    if (isTotal && exceeds(healed, control)) {
      firstAlone ??= observe(scenarioOf(trial, 'second'), seed);
      healed -= of(firstAlone, trial);
    }
    if (!exceeds(healed, control))
      return { harm, healed, control, outcome: exceeds(control, healed) ? 'smaller' : 'alike' };
    const state = LASTING_STATES.find(
      (each) => each.explains.includes(harm) && each.isPresent(trial, both, secondAlone),
    );
    if (state !== undefined) lasting.add(state.name);
    return { harm, healed, control, outcome: state === undefined ? 'greater' : 'alike' };
  });
}

export function checkTrial(trial: Trial): Verdict {
  const lasting = new Set<string>();
  const traces: Comparison[] = [];
  /** By suspect: the seeds with which it was greater. */
  const suspects = new Map((Object.keys(HARMS) as HarmName[]).map((harm) => [harm, 0]));
  for (let seeds = 1; suspects.size > 0; seeds++) {
    for (const comparison of compare(trial, trial.seed + seeds - 1, [...suspects.keys()], lasting)) {
      const { harm, outcome } = comparison;
      const greater = (suspects.get(harm) as number) + Number(outcome === 'greater');
      if (greater === GREATER_SEEDS) traces.push(comparison);
      if (greater === GREATER_SEEDS || outcome === 'smaller' || 2 * greater < seeds) suspects.delete(harm);
      else suspects.set(harm, greater);
    }
  }
  return { traces, lasting };
}

/** The comparison that the state of a lab describes. It uses the functions of `fivenines compare`, and so gives the same numbers. */

import { meansToCsv } from '../../report/comparison/comparison-files.ts';
import type { CompareAxis } from '../../scenario/compare-spec.ts';
import { estimateCost } from '../../scenario/cost-estimate.ts';
import type { ScenarioSource } from '../../scenario/files/scenario-source.ts';
import { printJoined } from '../../scenario/join-files.ts';
import { joinedTree } from '../../scenario/joined-tree.ts';
import type { Override } from '../../scenario/parse-scenario.ts';
import { printCompare } from '../../scenario/print/print-scenario.ts';
import { printText } from '../../scenario/print/print-text.ts';
import { layOut } from '../../scenario/print/yaml-layout.ts';
import { createReporter } from '../../scenario/problems/reporter.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { applyOverrides } from '../../scenario/yaml/apply-overrides.ts';
import { nodeAt, without } from '../../scenario/yaml/paths.ts';
import { assembleComparison, type ComparedRun } from '../../simulation/compare/assemble-comparison.ts';
import type { Comparison } from '../../simulation/compare/comparison.ts';
import { loadVariants, overridesOfGrid } from '../../simulation/compare/load-variants.ts';
import { measureRun, type RunMeasurement } from '../../simulation/compare/measure-run.ts';
import { chooseMethod } from '../../simulation/shortcuts/choose-method.ts';
import { type LabResults, labResults } from './lab-results.ts';
import type { LabSpec } from './lab-spec.ts';
import { axesOf, type LabState, tickedValues } from './lab-state.ts';

/** About a minute on one core. */
const LIMITS = { variants: 50, runs: 500, events: 50e6 };

const messages = {
  tooLarge: `This comparison is too large for a browser. A lab runs at most ${LIMITS.variants} variants, ${LIMITS.runs} runs and an estimated ${LIMITS.events / 1e6} million events.`,
  needsCommand: (what: string) => `A lab does not run ${what}.`,
};

export type LabPlan =
  | {
      readonly kind: 'runs';
      readonly variants: number;
      readonly seeds: readonly number[];
      readonly warnings: readonly string[];
    }
  | { readonly kind: 'command'; readonly reason: string }
  | { readonly kind: 'invalid'; readonly problems: readonly string[] };

export class LabComparison {
  private readonly source: ScenarioSource;
  private readonly ticked: readonly (readonly number[])[];
  /** Without the values that are not ticked. */
  private readonly spec: LabSpec;
  private readonly controlled: readonly Override[];
  private readonly overrides: readonly (readonly Override[])[];
  private scenarios: readonly Scenario[] = [];

  constructor(source: ScenarioSource, whole: LabSpec, { set, off }: LabState) {
    const ticked = tickedValues(whole, off);
    const vary = whole.vary.map((axis, i): CompareAxis => {
      const pick = (all: readonly string[]): string[] => ticked[i].map((value) => all[value]);
      return { ...axis, values: pick(axis.values), names: axis.names && pick(axis.names) };
    });
    const changes = whole.changes?.filter((_, i) => ticked[0].includes(i + 1));
    this.source = source;
    this.ticked = ticked;
    this.spec = { ...whole, vary, changes };
    this.controlled = (whole.controls ?? []).flatMap(({ path, values, initial }, i): Override[] =>
      set[i] === initial ? [] : [[path, values[set[i]]]],
    );
    this.overrides = changes
      ? [[], ...changes.map(({ settings }) => settings)]
      : overridesOfGrid(vary, () => 'compare.vary');
  }

  /** Compiles the variants. It must precede `run` and `results`. */
  plan(): LabPlan {
    const { spec, overrides } = this;
    if (spec.tipping || spec.until)
      return {
        kind: 'command',
        reason: messages.needsCommand(spec.tipping ? 'a tipping map' : 'a comparison with until'),
      };
    if (overrides.length > LIMITS.variants) return { kind: 'command', reason: messages.tooLarge };
    const { scenarios, problems, warnings } = loadVariants(this.source, overrides, {
      overrides: this.controlled,
      force: true,
    });
    if (problems.length > 0) return { kind: 'invalid', problems: problems.map(({ problem }) => problem.message) };
    const [{ seed, runs }] = scenarios;
    const events = scenarios.reduce((sum, scenario) => sum + estimateCost(scenario).expectedEvents, 0);
    if (runs * scenarios.length > LIMITS.runs || events > LIMITS.events)
      return { kind: 'command', reason: messages.tooLarge };
    if (scenarios.every((scenario) => chooseMethod(scenario).name === 'incidents'))
      return { kind: 'command', reason: messages.needsCommand('an estimate by incidents') };
    this.scenarios = scenarios;
    return {
      kind: 'runs',
      variants: scenarios.length,
      seeds: Array.from({ length: runs }, (_, i) => seed + i),
      warnings: warnings.map(({ message }) => message),
    };
  }

  run(variant: number, seed: number): ComparedRun {
    return { ...(measureRun(this.scenarios[variant], seed) as RunMeasurement), variant, seed };
  }

  results(runs: readonly ComparedRun[]): LabResults {
    return labResults(this.assemble(runs), this.ticked);
  }

  /** The text of means.csv. */
  means(runs: readonly ComparedRun[]): string {
    return [...meansToCsv(this.assemble(runs))].join('');
  }

  /** The scenario file of one variant, whose `label` is added to the name, or else of the whole comparison. */
  text(variant?: number, label?: string): string {
    const { source, controlled, overrides, spec } = this;

    const settings = variant === undefined ? controlled : [...controlled, ...overrides[variant]];
    const named: Override[] = label ? [['name', printText(`${this.scenarios[0].name} (${label})`)]] : [];
    const tree = applyOverrides(joinedTree(source), [...settings, ...named], createReporter());
    const system = printJoined(without(tree, new Set(['compare', 'lesson'].map((key) => nodeAt(tree, [key])))));
    return variant === undefined ? `${system}${layOut([['compare', printCompare(spec)]]).join('\n')}\n` : system;
  }

  private assemble(runs: readonly ComparedRun[]): Comparison {
    const { scenarios } = this;
    const { changes, metrics, text, picture, references } = this.spec;
    const [{ name, description, sha256, expect, runs: seeds }] = scenarios;
    return assembleComparison(runs, {
      version: '',
      scenario: { name, description, sha256, text: '', overrides: [] },
      axes: axesOf(this.spec),
      text,
      changes,
      metrics,
      picture,
      references,
      expect,
      scenarios,
      interrupted: runs.length < seeds * scenarios.length,
    });
  }
}

/** The comparison that the state of a lab describes. It uses the functions of `fivenines compare`, and so gives the same numbers. */

import { meansToCsv } from '../../report/comparison/comparison-files.ts';
import type { CompareAxis } from '../../scenario/compare-spec.ts';
import { estimateCost } from '../../scenario/cost-estimate.ts';
import type { ScenarioSource } from '../../scenario/files/scenario-source.ts';
import { printJoined } from '../../scenario/join-files.ts';
import { joinedTree, withOverrides } from '../../scenario/joined-tree.ts';
import type { Override } from '../../scenario/parse-scenario.ts';
import { printCompare } from '../../scenario/print/print-scenario.ts';
import { printText } from '../../scenario/print/print-text.ts';
import { layOut } from '../../scenario/print/yaml-layout.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { metricsAskedBy, wholeRunsWarning, withWholeRuns } from '../../scenario/whole-runs.ts';
import { nodeAt, without } from '../../scenario/yaml/paths.ts';
import { assembleComparison, type ComparedRun } from '../../simulation/compare/assemble-comparison.ts';
import { withValues } from '../../simulation/compare/axes.ts';
import type { Comparison } from '../../simulation/compare/comparison.ts';
import { loadVariants, overridesOfGrid } from '../../simulation/compare/load-variants.ts';
import { measureRun, type RunMeasurement } from '../../simulation/compare/measure-run.ts';
import { withRunNotes } from '../../simulation/compare/run-notes.ts';
import { mayAddSeeds, nextStage } from '../../simulation/compare/seed-stages.ts';
import { chooseMethod } from '../../simulation/shortcuts/choose-method.ts';
import type { Clip } from './clip/clip.ts';
import { recordClip } from './clip/record-clip.ts';
import { type LabResults, labResults } from './lab-results.ts';
import type { LabSpec } from './lab-spec.ts';
import { axesOf, type LabState, tickedValues } from './lab-state.ts';

/** About a minute on one core. */
const LIMITS = { variants: 50, runs: 500, events: 50e6 };

const messages = {
  tooLarge: `This comparison is too large for a browser. A lab runs at most ${LIMITS.variants} variants, ${LIMITS.runs} runs and an estimated ${LIMITS.events / 1e6} million events.`,
  needsCommand: (what: string) => `A lab does not run ${what}.`,
};

export interface LabRuns {
  readonly kind: 'runs';
  /** By variant: a text that stays the same when other variants are ticked. */
  readonly keys: readonly string[];
  readonly seeds: readonly number[];
  readonly warnings: readonly string[];
  /** The name of the reader's algorithm, and the variants that use it. */
  readonly own?: { readonly name: string; readonly variants: readonly number[] };
}

export type LabPlan =
  | LabRuns
  | { readonly kind: 'command'; readonly reason: string }
  | { readonly kind: 'invalid'; readonly problems: readonly string[] };

function withOwn(spec: LabSpec, value: string): LabSpec {
  const name = value.replace('mine', 'Mine');
  return {
    ...spec,
    vary: spec.vary.map((axis, i) => (i === spec.own?.axis ? withValues(axis, [{ value, name }]) : axis)),
  };
}

const overridesOfControls = ({ controls = [] }: LabSpec, set: LabState['set']): Override[] =>
  controls.flatMap(({ path, values, initial }, i): Override[] => (set[i] === initial ? [] : [[path, values[set[i]]]]));

/** The lab's file with the settings of its controls. While no control is moved, the text keeps its comments and its layout. */
export function controlledText(source: ScenarioSource, spec: LabSpec, { set }: LabState): string {
  const overrides = overridesOfControls(spec, set);
  return overrides.length === 0 ? source.text : printJoined(withOverrides(joinedTree(source), overrides));
}

export class LabComparison {
  private readonly source: ScenarioSource;
  private readonly ticked: readonly (readonly number[])[];
  /** Without the values that are not ticked. */
  private readonly spec: LabSpec;
  private readonly controlled: readonly Override[];
  private readonly overrides: readonly (readonly Override[])[];
  private readonly own: LabRuns['own'];
  private scenarios: readonly Scenario[] = [];
  private isStaged = false;
  /** The seeds of the current stage. */
  private seedCount = 0;

  /** `ownName`: the registered algorithm of the reader, which becomes the last value of its axis. */
  constructor(source: ScenarioSource, written: LabSpec, { set, off }: LabState, ownName?: string) {
    const whole = ownName === undefined ? written : withOwn(written, ownName);
    const ticked = tickedValues(whole, off);
    const vary = whole.vary.map((axis, i): CompareAxis => {
      const pick = (all: readonly string[]): string[] => ticked[i].map((value) => all[value]);
      return { ...axis, values: pick(axis.values), names: axis.names && pick(axis.names) };
    });
    const changes = whole.changes?.filter((_, i) => ticked[0].includes(i + 1));
    this.source = source;
    this.ticked = ticked;
    this.controlled = overridesOfControls(whole, set);
    // The author answered for the initial settings.
    const isAsWritten = ownName === undefined && off.length === 0 && this.controlled.length === 0;
    this.spec = { ...whole, vary, changes, ...(!isAsWritten && { answer: undefined, claims: undefined }) };
    this.overrides = changes
      ? [[], ...changes.map(({ settings }) => settings)]
      : overridesOfGrid(vary, () => 'compare.vary');
    const isOwn = (variant: number): boolean => this.overrides[variant][whole.own?.axis ?? 0][1] === ownName;
    this.own =
      ownName === undefined ? undefined : { name: ownName, variants: [...this.overrides.keys()].filter(isOwn) };
  }

  /** Compiles the variants. It must precede `run` and `results`. */
  plan(): LabPlan {
    const { spec, overrides } = this;
    if (spec.tipping || spec.until)
      return {
        kind: 'command',
        reason: messages.needsCommand(spec.tipping ? 'a tipping map' : 'a comparison with until'),
      };
    if (spec.vary.some(({ isSearched }) => isSearched))
      return { kind: 'command', reason: messages.needsCommand('a range without steps') };
    if (overrides.length > LIMITS.variants) return { kind: 'command', reason: messages.tooLarge };
    const {
      scenarios: loaded,
      problems,
      warnings,
      statesRuns,
    } = loadVariants(this.source, overrides, {
      overrides: this.controlled,
      force: true,
    });
    if (problems.length > 0) return { kind: 'invalid', problems: problems.map(({ problem }) => problem.message) };
    const asked = { metrics: metricsAskedBy(spec) };
    const scenarios = loaded.map((scenario) => withWholeRuns(scenario, asked));
    const unmeasured = wholeRunsWarning(scenarios, asked);
    if (unmeasured !== undefined) return { kind: 'command', reason: unmeasured };
    const [{ runs }] = scenarios;
    const events = scenarios.reduce(
      (sum, scenario) => sum + estimateCost(scenario)[scenario.wholeRunsFor ? 'events' : 'expectedEvents'],
      0,
    );
    if (runs * scenarios.length > LIMITS.runs || events > LIMITS.events)
      return { kind: 'command', reason: messages.tooLarge };
    if (scenarios.every((scenario) => chooseMethod(scenario).name === 'incidents'))
      return { kind: 'command', reason: messages.needsCommand('an estimate by incidents') };
    this.scenarios = scenarios;
    this.isStaged = mayAddSeeds({ scenarios, statesRuns });
    return {
      kind: 'runs',
      keys: overrides.map((settings) => JSON.stringify(settings)),
      own: this.own,
      seeds: this.beginStage(runs),
      warnings: warnings.map(({ message }) => message),
    };
  }

  /** All seeds of the stage that follows these runs. Undefined if the comparison ends with them. */
  nextSeeds(runs: readonly ComparedRun[]): number[] | undefined {
    const count = runs.length > 0 ? nextStage(this.assemble(runs), runs) : undefined;
    return count === undefined || count * this.scenarios.length > LIMITS.runs ? undefined : this.beginStage(count);
  }

  /** `onProgress`: called many times a second while the simulation advances. */
  run(variant: number, seed: number, onProgress?: () => boolean): ComparedRun {
    return { ...(measureRun(this.scenarios[variant], seed, { onProgress }) as RunMeasurement), variant, seed };
  }

  /** The first run of a variant. */
  clip(variant: number, onProgress?: () => void): Clip {
    const scenario = this.scenarios[variant];
    const ofCache = this.spec.metrics[0]?.startsWith('caches.') ?? this.spec.own?.functionName === 'evict';
    return recordClip(scenario, scenario.seed, { ofCache, metrics: this.spec.metrics, onProgress });
  }

  /** `failure`: why the reader's algorithm has no runs. */
  results(runs: readonly ComparedRun[], failure?: string): LabResults {
    const own = this.own?.variants ?? [];
    const failed = failure === undefined ? [] : own;
    const failures = new Map(failed.map((variant) => [variant, new Error(failure)]));
    const comparison = this.assemble(runs, failed.length);
    const { variants } = withRunNotes(comparison, [], failures);
    return labResults({ ...comparison, variants }, this.ticked, own);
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
    const tree = withOverrides(joinedTree(source), [...settings, ...named]);
    const system = printJoined(without(tree, new Set(['compare', 'lesson'].map((key) => nodeAt(tree, [key])))));
    return variant === undefined ? `${system}${layOut([['compare', printCompare(spec)]]).join('\n')}\n` : system;
  }

  private beginStage(count: number): number[] {
    this.seedCount = count;
    return Array.from({ length: count }, (_, i) => this.scenarios[0].seed + i);
  }

  private assemble(runs: readonly ComparedRun[], failed = 0): Comparison {
    const { scenarios } = this;
    const { changes, metrics, text, picture, references, margin, disqualify, answer, claims } = this.spec;
    const [{ name, description, sha256, expect }] = scenarios;
    return assembleComparison(runs, {
      version: '',
      scenario: { name, description, sha256, text: '', overrides: [] },
      axes: axesOf(this.spec),
      text,
      changes,
      metrics,
      picture,
      references,
      writtenAnswer: answer,
      claims,
      expect,
      disqualify,
      margin,
      ...(this.isStaged && { isStaged: true }),
      scenarios,
      interrupted: runs.length < this.seedCount * (scenarios.length - failed),
    });
  }
}

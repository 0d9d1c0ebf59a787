/**
 * Parses the text of a scenario file into a validated scenario, or reports all of its problems at once.
 *
 *     text ──readYaml──▶ tree ──joinFiles, applyOverrides, expandProducts──▶ tree ──scenarioShape──▶ draft ──compile──▶ scenario
 *
 * If that fails and the file has other spellings of names or quantities, the tree is respelt and the later steps are repeated.
 * Each step reports its problems and passes on a partial result, so that one mistake hides no other. Nothing here runs
 * code from the file or reads a file by itself.
 */

import type { TriedVariant } from './compile/compile-compare.ts';
import { type CompiledScenario, compileScenario } from './compile/compile-scenario.ts';
import type { MetricUnit } from './compile/known-metrics.ts';
import { replayWithPlugins } from './decode/algorithm-shape.ts';
import type { ScenarioSource } from './files/scenario-source.ts';
import { withoutReplacedMarks } from './format/assumptions.ts';
import { checkLesson, type LessonStep } from './format/lesson.ts';
import { shapeFor } from './format/scenario-shape.ts';
import { joinFiles, printJoined } from './join-files.ts';
import { ownTree } from './joined-tree.ts';
import { messages } from './messages.ts';
import { notAScenario } from './not-a-scenario.ts';
import { withNoBreakSpaces } from './problems/no-break-spaces.ts';
import type { Problem } from './problems/problem.ts';
import { createReporter, type Reporter, unlessTooMany } from './problems/reporter.ts';
import { sourceText } from './problems/source-text.ts';
import type { SettingsContext } from './products/collect-settings.ts';
import { expandProducts, type ProductExpansion, withoutHidden } from './products/expand-products.ts';
import { SettingsFiles } from './products/settings-files.ts';
import type { Scenario } from './scenario.ts';
import { respellScenario, respellSetting } from './spelling/respell.ts';
import { builtInVocabulary, type Vocabulary } from './vocabulary.ts';
import { type Asked, withWholeRuns } from './whole-runs.ts';
import { applyOverrides, TreeEditor } from './yaml/apply-overrides.ts';
import { nodeAt, scalarsIn } from './yaml/paths.ts';
import { readYaml } from './yaml/read-yaml.ts';
import { isNothing, type MapEntry, startOf, type TreeNode } from './yaml/tree.ts';

/**
 * A value that replaces the one in the file: path and YAML text, as in `--set services.store.consensus=raft`, and what
 * messages call its origin (`--set` unless said otherwise).
 */
export type Override = readonly [path: string, value: string, origin?: string];

export interface ParseOptions {
  readonly overrides?: readonly Override[];
  /** Replaces the built-in algorithms and faults. */
  readonly vocabulary?: Vocabulary;
  /**
   * Accepts scenarios that would take too long to simulate. Scenarios that are too large to expand are still rejected.
   */
  readonly force?: boolean;
  /** The scenario is one variant of a comparison, so the other values of `compare:` have already been checked. */
  readonly variant?: boolean;
  /** What the command asks for, which may need whole runs. */
  readonly asked?: Asked;
}

export type ParsedScenario =
  | {
      readonly ok: true;
      readonly scenario: Scenario;
      readonly warnings: readonly Problem[];
      /** The metrics that the scenario's results may have, by name. */
      readonly metrics: ReadonlyMap<string, MetricUnit>;
      /** The file or an override sets `runs`. */
      readonly statesRuns?: true;
      /** The steps of the file's guided lesson. Absent: it has none. */
      readonly lesson?: readonly LessonStep[];
      /** What the products of its services have become. Absent: it names none. */
      readonly products?: readonly ProductExpansion[];
      /** By path: a text without secrets that must stand in for a configuration file in any output. Absent: none was read. */
      readonly extracts?: ReadonlyMap<string, string>;
    }
  | { readonly ok: false; readonly problems: readonly Problem[]; readonly warnings: readonly Problem[] };

/**
 * Problems that are still reported in a file with syntax errors. Missing keys are not: they may be in the unparsed
 * part.
 */
const TRUSTED_BEFORE_SYNTAX_ERROR: readonly Problem['code'][] = [
  'unknown-key',
  'unknown-name',
  'bad-name',
  'bad-quantity',
  'out-of-range',
  'wrong-type',
];

/**
 * Sorts problems by file and line, and drops those that only follow from a syntax error. Unknown keys come first, because other problems
 * often follow from them. For the same reason, an unknown name comes before a missing key.
 */
const settle = (found: readonly Problem[], main: string): Problem[] => {
  const syntax = found.filter(({ code }) => code === 'syntax');
  const firstLine = Math.min(...syntax.map(({ line }) => line));
  const kept = found.filter(
    (problem) =>
      syntax.length === 0 ||
      ['syntax', 'duplicate-key', 'unsafe-yaml'].includes(problem.code) ||
      (problem.line < firstLine && TRUSTED_BEFORE_SYNTAX_ERROR.includes(problem.code)),
  );
  const rank = ({ file }: Problem) => (file === main ? 0 : 1);
  const hasUnknownName = kept.some(({ code }) => code === 'unknown-name');
  const stage = ({ code }: Problem) => (code === 'unknown-key' ? 0 : hasUnknownName && code === 'missing-key' ? 2 : 1);
  return kept.sort(
    (a, b) =>
      stage(a) - stage(b) ||
      rank(a) - rank(b) ||
      (a.file < b.file ? -1 : a.file > b.file ? 1 : 0) ||
      a.line - b.line ||
      a.column - b.column,
  );
};

type CompiledFile = CompiledScenario & {
  readonly lesson?: readonly LessonStep[];
  readonly products: readonly ProductExpansion[];
  readonly statesRuns: boolean;
};

const readTree = (source: ScenarioSource, reporter: Reporter): TreeNode | undefined => {
  const text = sourceText(source.name, source.text.replace(/^\uFEFF/, ''));
  const tree = readYaml(text, reporter);
  if (tree !== undefined && !isNothing(tree)) return joinFiles(tree, source, reporter);
  return reporter.problems.length === 0 ? reporter.report(startOf(text), messages.emptyFile()) : undefined;
};

/** A caller may have copied the source with another text. */
const joinedOf = ({ joined, text }: ScenarioSource): ScenarioSource['joined'] =>
  joined?.text === text ? joined : undefined;

/** A source and the files that it extends as one text. Undefined if it extends none, or has a problem, which `parseScenario` reports. */
export function joinSource(source: ScenarioSource): ScenarioSource['joined'] {
  if (!source.text.includes('extends')) return undefined;
  const reporter = createReporter();
  const tree = unlessTooMany(() => readTree(source, reporter));
  const isJoined = tree !== undefined && scalarsIn(tree).some((value) => value.source !== tree.source);
  return isJoined ? { text: printJoined(tree), tree, own: ownTree(source), warnings: reporter.warnings } : undefined;
}

const compileTree = (
  tree: TreeNode,
  source: ScenarioSource,
  options: ParseOptions,
  products: SettingsContext,
): CompiledFile | undefined => {
  const { reporter } = products;
  const vocabulary = options.vocabulary ?? builtInVocabulary;
  const edited = withoutReplacedMarks(tree, applyOverrides(tree, options.overrides ?? [], reporter));
  const shape = shapeFor(vocabulary);
  const context = { source, vocabulary, force: options.force ?? false };
  const tryVariant = (settings: readonly MapEntry[]): TriedVariant => {
    const own = createReporter();
    const compiled = unlessTooMany(() => {
      const editor = new TreeEditor(edited, own);
      if (!settings.every(({ key, value }) => editor.set(key, value))) return undefined;
      const variant = expandProducts(editor.tree, { ...products, reporter: own }).tree;
      return compileScenario(shape.decode(variant, own), variant, { ...context, reporter: own });
    });
    return { problems: own.problems, scenario: compiled?.scenario, metrics: compiled?.metrics ?? new Map() };
  };
  const problemsBefore = reporter.problems.length;
  const { tree: expanded, expansions } = expandProducts(edited, products);
  // A service whose product has failed would also be reported for the keys that the product sets.
  if (reporter.problems.length > problemsBefore) return undefined;
  // If the whole does not decode, its parts are still checked as far as possible.
  const draft = shape.decode(expanded, reporter);
  const variants = options.variant === true ? {} : { tryVariant };
  const compiled = {
    ...compileScenario(draft, expanded, { ...context, reporter, ...variants }),
    products: expansions,
    statesRuns: nodeAt(expanded, ['runs']) !== undefined,
  };
  // A lesson is about the file as it is written. An override may remove a node that the lesson names.
  const isAsWritten = (options.overrides ?? []).length === 0;
  if (draft?.lesson === undefined || compiled.scenario === undefined || !isAsWritten) return compiled;
  checkLesson(draft.lesson, compiled.scenario, reporter);
  return { ...compiled, lesson: draft.lesson };
};

interface Reading {
  readonly context: SettingsContext;
  readonly tree?: TreeNode;
  readonly compiled?: CompiledFile;
}

/** `respelt` replaces the tree of the source. */
function read(source: ScenarioSource, options: ParseOptions, respelt?: TreeNode): Reading {
  const reporter = createReporter();
  const context: SettingsContext = { reporter, files: new SettingsFiles(source.readFile), hidden: [] };
  const tree = joinedOf(source)?.tree ?? unlessTooMany(() => readTree(source, reporter));
  return {
    context,
    tree,
    compiled: tree && unlessTooMany(() => compileTree(respelt ?? tree, source, options, context)),
  };
}

/** Respelling needs the schema, which takes longer to build than most files take to parse. A valid file has nothing to respell. */
function readInAnySpelling(source: ScenarioSource, options: ParseOptions): Reading {
  const asWritten = read(source, options);
  const { tree, context } = asWritten;
  // A finding may name a protocol of a plug-in that was not loaded, such as `paxos`.
  if (tree === undefined || context.reporter.problems.length === 0 || replayWithPlugins(source.text)) return asWritten;
  const { vocabulary, overrides = [] } = options;
  const respelt = respellScenario(tree, vocabulary);
  const standard = overrides.map((each): Override => [...respellSetting(each, { vocabulary }), each[2]]);
  const isSame =
    respelt === tree && standard.every(([path, value], i) => path === overrides[i][0] && value === overrides[i][1]);
  return isSame ? asWritten : read(source, { ...options, overrides: standard }, respelt);
}

function refuseNoSource(): ParsedScenario {
  const reporter = createReporter();
  reporter.report(startOf(sourceText('parseScenario', '')), messages.noSource());
  return { ok: false, problems: reporter.problems, warnings: [] };
}

/** Never throws on any input. Deterministic: the same text gives the same scenario or problems. */
export const parseScenario = (source: ScenarioSource, options: ParseOptions = {}): ParsedScenario => {
  if (typeof source?.text !== 'string' || typeof source.name !== 'string') return refuseNoSource();
  const { context, compiled } = readInAnySpelling(source, options);
  const { reporter } = context;
  const shown = (found: readonly Problem[]): Problem[] =>
    settle(found, source.name).map((problem) => withoutHidden(problem, context.hidden));
  const warnings = shown([...(joinedOf(source)?.warnings ?? []), ...reporter.warnings]);
  if (compiled?.scenario !== undefined && reporter.problems.length === 0) {
    const { scenario, metrics, lesson, products, statesRuns } = compiled;
    const extracts = context.files.extracts();
    return {
      ok: true,
      scenario: withWholeRuns(scenario, options.asked),
      warnings,
      metrics,
      ...(statesRuns && { statesRuns }),
      ...(lesson === undefined ? {} : { lesson }),
      ...(products.length === 0 ? {} : { products }),
      ...(extracts.size === 0 ? {} : { extracts }),
    };
  }
  const foreign = notAScenario(source.name, source.text.replace(/^\uFEFF/, ''));
  if (foreign !== undefined) return { ok: false, problems: [foreign], warnings: [] };
  return { ok: false, problems: withNoBreakSpaces(shown(reporter.problems)), warnings };
};

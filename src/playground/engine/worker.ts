/**
 * The engine, which runs in a web worker of the page. It opens a scenario, records it, computes its overview, and
 * writes user actions into its text.
 */

import { ONE_FUNCTION_KINDS } from '../../algorithms/one-function/kinds.ts';
import type { FunctionName } from '../../algorithms/one-function/one-function.ts';
import { openEmbedded } from '../../scenario/files/extract.ts';
import type { ComparedRun } from '../../simulation/compare/assemble-comparison.ts';
import type { Clip } from '../lab/clip/clip.ts';
import { completeScenario, type Suggestions } from '../lab/complete-scenario.ts';
import { controlledText, LabComparison, type LabPlan } from '../lab/lab-comparison.ts';
import type { LabSpec } from '../lab/lab-spec.ts';
import type { LabState } from '../lab/lab-state.ts';
import { ownAlgorithm } from '../lab/own-algorithm.ts';
import { type OwnScript, ownScript } from '../lab/own-script.ts';
import { type ReadLab, readLab } from '../lab/read-lab.ts';
import { ringOf } from './shown-ring.ts';
import '../../service-kinds/registry.ts';
import type { Micros } from '../../core/time.ts';
import type { FileText, ScenarioSource } from '../../scenario/files/scenario-source.ts';
import { type ParsedScenario, parseScenario } from '../../scenario/parse-scenario.ts';
import type { Problem } from '../../scenario/problems/problem.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { withSeed } from './add-to-text.ts';
import { countViolations, type ViolationCount } from './count-violations.ts';
import { findClockAdvance } from './find-clock-advance.ts';
import { createReplicaInspector, type ReplicaInspector } from './inspect-replica.ts';
import { openRecorder, type Recorder } from './recorder.ts';
import { layoutOf } from './run-layout.ts';
import { createOverviewBuilder, type OverviewBuilder, type RunOverview } from './run-overview.ts';
import { print, reportProgress, serve } from './serve.ts';
import type { RunLayout, TraceSegment } from './trace-segment.ts';
import { addAction, type Edited, type UserAction } from './user-action.ts';

/** A scenario as a page carries it. */
export interface PlayedScenario {
  /** The file's name, for messages. */
  readonly name: string;
  readonly text: string;
  /** The extracts of the files that the scenario names. */
  readonly files: Readonly<Record<string, string>>;
}

export type Opened =
  | {
      readonly ok: true;
      readonly title: string;
      readonly description: string;
      readonly seed: number;
      /** The seed of the text, which a link or `--seed` may have replaced. */
      readonly writtenSeed: number;
      readonly layout: RunLayout;
    }
  | { readonly ok: false; readonly problems: readonly Problem[] };

/** What can be asked, and what is answered. */
export interface Questions {
  /** `seed`: in place of the scenario's own. */
  open(script: PlayedScenario, seed?: number): Opened;
  record(segment: number): TraceSegment;
  overview(events: number): RunOverview;
  edit(text: string, action: UserAction): Edited;
  withSeed: typeof withSeed;
  /** Whether the scenario is still valid with the action in it. */
  allows(script: PlayedScenario, action: UserAction): boolean;
  /** See `countViolations`. */
  countViolations(property: string, event: number, from: number, runs: number): ViolationCount;
  /** See `findClockAdvance`. */
  findClockAdvance(time: Micros, place: number): Micros | undefined;
  /** See `Examiner`. */
  inspect(event: number, place: number): string;
  readLab(script: PlayedScenario): ReadLab;
  /** `script`: the last valid version of the text, which is known up to the cursor. */
  completeScenario(script: PlayedScenario, before: string): Suggestions;
  ownScript(text: string, name: FunctionName): OwnScript;
  controlledText(script: PlayedScenario, spec: LabSpec, state: LabState): string;
  /** See `LabComparison`, for this and the following. */
  openLab(script: PlayedScenario, spec: LabSpec, state: LabState, hasOwn: boolean): LabPlan;
  runLab(variant: number, seed: number): ComparedRun;
  labClip(variant: number): Clip;
  nextLabSeeds: LabComparison['nextSeeds'];
  labResults: LabComparison['results'];
  labMeans: LabComparison['means'];
  labText: LabComparison['text'];
}

function isAdvancing(): true {
  reportProgress();
  return true;
}

let recorder: () => Recorder = notOpen;
let overviewBuilder: () => OverviewBuilder = notOpen;
let inspector: () => ReplicaInspector = notOpen;
let played: () => { readonly scenario: Scenario; readonly seed: number } = notOpen;

let lab: () => LabComparison = notOpen;

function notOpen(): never {
  throw new Error('no scenario is open');
}

const once = <T>(make: () => T): (() => T) => {
  let made: T | undefined;
  return () => {
    made ??= make();
    return made;
  };
};

function sourceOf({ name, text, files }: PlayedScenario): ScenarioSource {
  const readFile = (path: string): FileText | { ok: false; message: string } =>
    Object.hasOwn(files, path) ? openEmbedded(files[path]) : { ok: false, message: 'is not in this page' };
  return { name, text, sha256: '', readFile };
}

const parse = (script: PlayedScenario): ParsedScenario => parseScenario(sourceOf(script));

const answers: Questions = {
  open(script, wanted) {
    const parsed = parse(script);
    if (!parsed.ok) return { ok: false, problems: parsed.problems };
    const { scenario } = parsed;
    const seed = wanted ?? scenario.seed;
    recorder = once(() => openRecorder(scenario, seed));
    overviewBuilder = once(() => createOverviewBuilder(scenario, seed));
    played = () => ({ scenario, seed });
    inspector = once(() => createReplicaInspector(scenario, seed));
    return {
      ok: true,
      title: scenario.name,
      description: scenario.description,
      seed,
      writtenSeed: scenario.seed,
      layout: { ...layoutOf(scenario).layout, ring: ringOf(scenario, seed) },
    };
  },
  withSeed,
  record: (segment) => recorder().record(segment),
  overview: (events) => overviewBuilder().advance(events),
  edit: addAction,
  allows(script, action) {
    const edited = addAction(script.text, action);
    return edited.ok && parse({ ...script, text: edited.text }).ok;
  },
  countViolations: (...question) => countViolations(played(), ...question),
  findClockAdvance: (time, place) => findClockAdvance(played().scenario, played().seed, time, place),
  inspect: (event, place) => inspector().inspect(event, place),
  readLab: (script) => readLab(sourceOf(script)),
  completeScenario: (script, before) => completeScenario(before, () => readLab(sourceOf(script)).lab?.metrics ?? []),
  ownScript: (text, name) => ownScript(text, ONE_FUNCTION_KINDS[name]),
  controlledText: (script, spec, state) => controlledText(sourceOf(script), spec, state),
  openLab(script, spec, state, hasOwn) {
    const own = hasOwn && spec.own ? ownAlgorithm(spec.own.functionName, print, reportProgress) : undefined;
    lab = once(() => new LabComparison(sourceOf(script), spec, state, own));
    return lab().plan();
  },
  runLab: (variant, seed) => lab().run(variant, seed, isAdvancing),
  labClip: (variant) => lab().clip(variant, isAdvancing),
  nextLabSeeds: (runs) => lab().nextSeeds(runs),
  labResults: (runs, failure) => lab().results(runs, failure),
  labMeans: (runs) => lab().means(runs),
  labText: (variant, label) => lab().text(variant, label),
};

serve(answers);

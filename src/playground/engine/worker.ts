/**
 * The engine, which runs in a web worker of the page. It opens a scenario, records it, computes its overview, and
 * writes user actions into its text.
 */

import type { FunctionName } from '../../algorithms/one-function/one-function.ts';
import { openEmbedded } from '../../scenario/files/extract.ts';
import type { ComparedRun } from '../../simulation/compare/assemble-comparison.ts';
import type { Clip } from '../lab/clip/clip.ts';
import { completeScenario, type Suggestions } from '../lab/complete-scenario.ts';
import { LabComparison, type LabPlan } from '../lab/lab-comparison.ts';
import type { LabSpec } from '../lab/lab-spec.ts';
import type { LabState } from '../lab/lab-state.ts';
import { type OwnScript, ownAlgorithm, ownScript } from '../lab/own-algorithm.ts';
import { type ReadLab, readLab } from '../lab/read-lab.ts';
import { ringOf } from './shown-ring.ts';
import '../../service-kinds/registry.ts';
import type { Micros } from '../../core/time.ts';
import type { FileText, ScenarioSource } from '../../scenario/files/scenario-source.ts';
import { type ParsedScenario, parseScenario } from '../../scenario/parse-scenario.ts';
import type { Problem } from '../../scenario/problems/problem.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { countViolations, type ViolationCount } from './count-violations.ts';
import { findClockAdvance } from './find-clock-advance.ts';
import { createReplicaInspector, type ReplicaInspector } from './inspect-replica.ts';
import { openRecorder, type Recorder } from './recorder.ts';
import { layoutOf } from './run-layout.ts';
import { createOverviewBuilder, type OverviewBuilder, type RunOverview } from './run-overview.ts';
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
  /** See `LabComparison`, for this and the following. */
  openLab(script: PlayedScenario, spec: LabSpec, state: LabState, hasOwn: boolean): LabPlan;
  runLab(variant: number, seed: number): ComparedRun;
  labClip(variant: number): Clip;
  labResults: LabComparison['results'];
  labMeans: LabComparison['means'];
  labText: LabComparison['text'];
}

export interface Question {
  readonly id: number;
  readonly ask: keyof Questions;
  readonly with: readonly unknown[];
}

export type EngineReply =
  | { readonly id: number; readonly answer: unknown }
  /** `kind` and `frames`: the name and the stack of the error. */
  | { readonly id: number; readonly error: string; readonly kind: string; readonly frames: string }
  /** A simulation is advancing, or the reader's algorithm has printed a line. */
  | { readonly id?: undefined; readonly line?: string };

const PROGRESS_EVERY_MS = 200;
const PRINTED = { lines: 30, characters: 500 };

let progressAt = 0;
let printedLines = 0;

function reportProgress(): true {
  if (performance.now() - progressAt < PROGRESS_EVERY_MS) return true;
  progressAt = performance.now();
  port.postMessage({});
  return true;
}

function print(line: () => string): void {
  if (printedLines++ < PRINTED.lines) port.postMessage({ line: line().slice(0, PRINTED.characters) });
  else if (printedLines === PRINTED.lines + 1) port.postMessage({ line: '… and more' });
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
      layout: { ...layoutOf(scenario).layout, ring: ringOf(scenario, seed) },
    };
  },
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
  ownScript,
  openLab(script, spec, state, hasOwn) {
    const own = hasOwn && spec.own ? ownAlgorithm(spec.own.functionName, print) : undefined;
    lab = once(() => new LabComparison(sourceOf(script), spec, state, own));
    return lab().plan();
  },
  runLab: (variant, seed) => lab().run(variant, seed, reportProgress),
  labClip: (variant) => lab().clip(variant, reportProgress),
  labResults: (runs, failure) => lab().results(runs, failure),
  labMeans: (runs) => lab().means(runs),
  labText: (variant, label) => lab().text(variant, label),
};

/** What a worker has of its page. */
interface Port {
  onmessage: (event: { readonly data: Question }) => void;
  postMessage(reply: EngineReply): void;
}

const port = globalThis as unknown as Port;
port.onmessage = ({ data: { id, ask, with: parts } }) => {
  try {
    port.postMessage({ id, answer: (answers[ask] as (...parts: readonly unknown[]) => unknown)(...parts) });
  } catch (error) {
    const { message, name, stack = '' } = error instanceof Error ? error : new Error(String(error));
    port.postMessage({ id, error: message, kind: name, frames: stack });
  }
};

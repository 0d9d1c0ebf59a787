/** Writes playgrounds: pages with the engine in them, whose scripts were built beside the program. */

import { readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { constants, gzipSync } from 'node:zlib';
import { getOrCreate } from '../../core/get-or-create.ts';
import { type Micros, SECOND } from '../../core/time.ts';
import type { Result } from '../../engine/measure/result.ts';
import { drawPreview } from '../../playground/draw-preview.ts';
import type { EmbeddedData, Scene } from '../../playground/embedded-data.ts';
import { layoutOf } from '../../playground/engine/run-layout.ts';
import { createOverviewBuilder } from '../../playground/engine/run-overview.ts';
import { drawLabPreview } from '../../playground/lab/draw-lab-preview.ts';
import { labSpecOf } from '../../playground/lab/lab-spec.ts';
import { planLesson } from '../../playground/lesson/plan-lesson.ts';
import { renderPlayground } from '../../playground/render-playground.ts';
import { printExtract } from '../../scenario/files/extract.ts';
import type { Extract, ReadFile, ScenarioSource } from '../../scenario/files/scenario-source.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import type { Problem } from '../../scenario/problems/problem.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { engineWith, type PageScript } from './bundle-engine.ts';
import { bundleLab, type LoadedLab } from './bundle-lab.ts';
import { readSource } from './load-scenario.ts';
import type { OutputFolder } from './output/output-folder.ts';
import { readBuilt, readLicences } from './read-built.ts';

export interface Playground extends Omit<EmbeddedData, 'engine' | 'editor' | 'ruleLabs' | 'start'> {
  /** They need `isEditable`. */
  readonly protocolLabs?: readonly LoadedLab[];
  /** Carry the editor, if a scene has a lab. */
  readonly isEditable?: boolean;
  readonly start?: EmbeddedData['start'];
  /** Absolute paths of those that its scenarios need: see `engineWith`. */
  readonly plugins?: readonly string[];
}

const builtScript = (name: string): PageScript => ({ code: readBuilt(`${name}.js`), licences: readLicences(name) });

const packed = ({ code }: PageScript): string =>
  gzipSync(code, { level: constants.Z_BEST_COMPRESSION }).toString('base64');

/** As a whole or not at all. */
export async function writePlayground(folder: OutputFolder, name: string, playground: Playground): Promise<void> {
  const { start = {}, plugins = [], isEditable = false, protocolLabs = [], ...rest } = playground;
  const whole = plugins.length === 0 ? builtScript('playground-engine') : await engineWith(plugins);
  const labs = await Promise.all(protocolLabs.map(bundleLab));
  const hasLab = labs.length > 0 || rest.scenes.some(({ lab }) => lab);
  const page = builtScript('playground-page');
  const engine = rest.scenes.length === 0 ? undefined : whole;
  const editor = isEditable && hasLab ? builtScript('playground-editor') : undefined;
  const search = labs.length === 0 ? undefined : builtScript('playground-search');
  const data: EmbeddedData = {
    ...rest,
    start,
    engine: engine && packed(engine),
    editor: editor && packed(editor),
    ruleLabs: search && { engine: packed(search), labs: labs.map(({ carried }) => carried) },
  };
  const licences = [page, engine, editor, search, ...labs].flatMap((part) => part?.licences ?? []);
  folder.write(name, await renderPlayground(data, { script: page.code, editor: editor?.code, licences }));
}

export type ReadScene =
  | { readonly ok: true; readonly scene: Scene; readonly warnings: readonly Problem[] }
  | { readonly ok: false; readonly problems: readonly Problem[]; readonly warnings: readonly Problem[] };

export interface SceneParts {
  /** Draw a preview for the menu. */
  readonly preview?: boolean;
  /** Plan the file's lesson, if it has one. A step that cannot be reached is then a problem. */
  readonly lesson?: boolean;
}

/** A scenario with extracts of the files that it names. A page cannot read the files, and must not hold their secrets. */
export function readScene(source: ScenarioSource, parts: SceneParts = {}): ReadScene {
  const extracts = new Map<string, Extract>();
  const readFile: ReadFile = (path) => {
    const found = source.readFile?.(path) ?? { ok: false, message: 'cannot be read' };
    return found.ok ? { ...found, collect: getOrCreate(extracts, path, () => ({})) } : found;
  };
  const parsed = parseScenario({ ...source, readFile });
  if (!parsed.ok) return parsed;
  const { scenario, lesson, warnings } = parsed;
  const files = Object.fromEntries(
    [...extracts].map(([path, extract]) => [path, parsed.extracts?.get(path) ?? printExtract(extract)]),
  );
  const { name: title, description, seed } = scenario;
  const planned =
    parts.lesson === true && lesson !== undefined
      ? planLesson(lesson, { scenario, text: source.text }, (text) => parseScenario({ ...source, text, readFile }))
      : undefined;
  if (planned?.ok === false) return { ...planned, warnings };
  return {
    ok: true,
    scene: {
      name: basename(source.name),
      text: source.text,
      files,
      title,
      description,
      ...(scenario.compare && { lab: labSpecOf(source, scenario.compare) }),
      ...(parts.preview === true ? { preview: previewOf(scenario) } : {}),
      ...(planned === undefined ? {} : { lesson: { seed, steps: planned.steps } }),
    },
    warnings,
  };
}

/** The scenarios of a folder, by the names of their files. */
export const readScenes = (folder: string): ReadScene[] =>
  readdirSync(folder)
    .filter((name) => /\.ya?ml$/.test(name))
    .sort(new Intl.Collator('en', { numeric: true }).compare)
    .map((name) => {
      const read = readSource(join(folder, name));
      if (!read.ok) throw new Error(read.unreadable);
      return readScene(read.source, { preview: true, lesson: true });
    });

/** As much of it as is over in a moment. */
const PREVIEW_EVENTS = 30_000;

function previewOf(scenario: Scenario): string {
  const ofLab = scenario.compare && drawLabPreview(scenario, PREVIEW_EVENTS);
  if (ofLab !== undefined) return ofLab;
  return drawPreview(createOverviewBuilder(scenario, scenario.seed).advance(PREVIEW_EVENTS), layoutOf(scenario).layout);
}

/** Events that a page gets through in a moment. */
const WITHIN_REACH = 2_000_000;

/**
 * The time at which a run's playground opens: its first violation, or else its first incident. It opens at the
 * beginning if there is none, or if that time is too late to reach, because a page simulates every second, including
 * idle ones.
 */
export function momentOfInterest({ runs, violations }: Result, seed: number): Micros | undefined {
  const run = runs.find((one) => one.seed === seed);
  const seconds = violations.find((violation) => violation.seed === seed)?.atSeconds ?? run?.incidents[0]?.startSeconds;
  if (run === undefined || seconds === undefined) return undefined;
  const simulated = run.virtualSeconds - run.skippedSeconds - (run.fastForward?.extrapolatedSeconds ?? 0);
  const eventsPerSecond = run.events / Math.max(simulated, 1);
  return seconds * eventsPerSecond > WITHIN_REACH ? undefined : Math.round(seconds * SECOND);
}

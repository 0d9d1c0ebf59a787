/** Runs every comparison of a folder, one after the other, each on all cores, and writes the page that shows them all. */

import { readdirSync, readFileSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import { sceneLink } from '../../playground/embedded-data.ts';
import { ruleLabLink } from '../../playground/rule-lab/carried-lab.ts';
import { type GalleryEntry, type GalleryScene, renderGallery } from '../../report/gallery/render-gallery.ts';
import type { ScenarioSource } from '../../scenario/files/scenario-source.ts';
import { parseScenario } from '../../scenario/parse-scenario.ts';
import type { Comparison } from '../../simulation/compare/comparison.ts';
import { parseJson } from '../files/json.ts';
import { readSource } from '../files/load-scenario.ts';
import { writeFileWhole } from '../files/write-file.ts';
import { readScenes, writePlayground } from '../files/write-playground.ts';
import { loadLab, SHIPPED_LABS } from '../plugins/load-lab.ts';
import { type CommandEnd, failureOf, runCommand, WITH_RESULT } from './run-command.ts';

export interface GalleryOptions {
  /** The folder of the scenario files. */
  readonly scenarios: string;
  /** A folder of scenarios that become a playground; undefined: there is none. */
  readonly scenes?: string;
  /** A folder of labs for that playground. */
  readonly labs?: string;
  /** Written to: index.html, and a folder for each comparison. */
  readonly out: string;
  /** Fewer seeds: enough to see the shape. */
  readonly quick: boolean;
  /** Runs of an earlier call are kept. */
  readonly resume: boolean;
  /** Only files whose name has this in it; undefined: all. The page then shows only these. */
  readonly only?: string;
  readonly version: string;
  readonly say: (line: string) => void;
  readonly signal?: AbortSignal;
}

export interface BuiltGallery {
  readonly entries: readonly GalleryEntry[];
  /** Path of the page. */
  readonly page: string;
}

export async function buildGallery(options: GalleryOptions): Promise<BuiltGallery> {
  const { scenarios, out, only = '', version, say, signal } = options;
  const found = findComparisons(scenarios).filter(({ label }) => label.includes(only));
  const entries: GalleryEntry[] = [];
  for (const [i, { file, label }] of found.entries()) {
    if (signal?.aborted) break;
    const begin = performance.now();
    const folder = join(out, label);
    const words = [file, '--out', folder, ...(options.resume ? ['--resume'] : []), ...quickWords(file, options.quick)];
    const end = await runCommand(['compare', ...words], signal);
    const entry = entryOf(label, folder, end);
    entries.push(entry);
    const took = Math.round((performance.now() - begin) / 1000);
    const state = entry.problem === '' ? 'built' : entry.comparison === undefined ? 'FAILED' : 'INVARIANT VIOLATED';
    say(`[${i + 1}/${found.length}] ${label}: ${state}, ${took} s`);
    if (entry.problem !== '') say(entry.problem.replace(/^/gm, '    '));
  }
  const page = join(out, 'index.html');
  const scenes =
    options.scenes === undefined
      ? []
      : await writeScenes([options.scenes, options.labs ?? []].flat(), options.labs ? SHIPPED_LABS : [], out, version);
  writeFileWhole(page, await renderGallery(entries, version, scenes));
  return { entries, page };
}

async function writeScenes(
  folders: readonly string[],
  labNames: readonly string[],
  out: string,
  version: string,
): Promise<GalleryScene[]> {
  const scenes = folders.flatMap(readScenes).flatMap((read) => (read.ok ? [read.scene] : []));
  const protocolLabs = await Promise.all(labNames.map(loadLab));
  await writePlayground(join(out, 'play', 'index.html'), { version, scenes, protocolLabs, isEditable: true });
  const ofProtocols = protocolLabs.map(({ lab: { title, description } }, i) => ({
    title: `Lab: ${title}`,
    description,
    href: `play/index.html${ruleLabLink({ name: labNames[i] })}`,
  }));
  const ofScenarios = scenes.map(({ title, description, preview }, i) => ({
    title: scenes[i].lab ? `Lab: ${title}` : title,
    description,
    preview,
    href: `play/index.html${sceneLink(scenes[i], i)}`,
  }));
  return [...ofScenarios, ...ofProtocols];
}

function entryOf(label: string, folder: string, { code, said }: CommandEnd): GalleryEntry {
  const href = `${encodeURIComponent(label)}/index.html`;
  if (!WITH_RESULT.includes(code))
    return { label, comparison: undefined, href, problem: failureOf('compare', { code, said }) };
  const comparison = parseJson(readFileSync(join(folder, 'comparison.json'))) as Comparison;
  return { label, comparison, href, problem: code === 1 ? said || 'a variant violates an invariant' : '' };
}

/** What is wrong with a file, `compare` says. */
function quickWords(file: string, quick: boolean): string[] {
  if (!quick) return [];
  const read = readSource(file);
  return read.ok ? quickOptions(read.source) : [];
}

interface FoundComparison {
  readonly file: string;
  /** Its name without the end. */
  readonly label: string;
}

/**
 * The scenario files of a folder that say what is to be compared, by name. Throws the system's error if the folder cannot
 * be read.
 */
function findComparisons(folder: string): FoundComparison[] {
  return readdirSync(folder)
    .filter((name) => /\.ya?ml$/.test(name))
    .sort()
    .map((name) => ({ file: join(folder, name), label: basename(name, extname(name)) }));
}

/** Intervals are wide then, but exist. */
const SEEDS = 4;

/**
 * Options of `compare` with which it takes at most a few seeds. None for a file that cannot be read: what is wrong with it,
 * `compare` says.
 */
function quickOptions(source: ScenarioSource): string[] {
  const parsed = parseScenario(source, {});
  if (!parsed.ok) return [];
  const { runs, compare } = parsed.scenario;
  const seeds = String(Math.min(SEEDS, runs));
  return ['--runs', seeds, ...(compare?.until === undefined ? [] : ['--max-runs', String(SEEDS)])];
}

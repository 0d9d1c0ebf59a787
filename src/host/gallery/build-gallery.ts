/** Runs every comparison of a folder, one after the other, each on all cores, and writes the page that shows them all. */

import { readdirSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import { sceneLink } from '../../playground/embedded-data.ts';
import { ruleLabLink } from '../../playground/rule-lab/carried-lab.ts';
import { type GalleryEntry, type GalleryScene, renderGallery } from '../../report/gallery/render-gallery.ts';
import { violationNotices } from '../commands/compare/conclude-comparison.ts';
import { explain } from '../files/input.ts';
import { loadScenario } from '../files/load-scenario.ts';
import { writeFileWhole } from '../files/write-file.ts';
import { readScenes, writePlayground } from '../files/write-playground.ts';
import { compare } from '../library/functions.ts';
import type { CompareCallOptions } from '../library/options.ts';
import { loadLab, SHIPPED_LABS } from '../plugins/load-lab.ts';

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
    const { resume, quick } = options;
    const entry = await entryOf(file, label, {
      out: join(out, label),
      resume,
      signal,
      ...(quick && quickOptions(file)),
    });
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

async function entryOf(file: string, label: string, options: CompareCallOptions): Promise<GalleryEntry> {
  const href = `${encodeURIComponent(label)}/index.html`;
  try {
    const comparison = await compare(file, options);
    if (comparison.interrupted) return { label, href, comparison: undefined, problem: 'interrupted' };
    return { label, href, comparison, problem: violationNotices(comparison).join('\n') };
  } catch (error) {
    return { label, href, comparison: undefined, problem: explain(error) };
  }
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
function quickOptions(file: string): CompareCallOptions {
  const loaded = loadScenario(file, {});
  if (!loaded.ok) return {};
  const { runs, compare: spec } = loaded.scenario;
  return { runs: Math.min(SEEDS, runs), ...(spec?.until && { maxRuns: SEEDS }) };
}

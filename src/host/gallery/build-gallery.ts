/** Runs every comparison of a folder, one after the other, each on all cores, and writes a playground whose menu lists them. */

import { readdirSync } from 'node:fs';
import { basename, extname, join } from 'node:path';
import { renderDocument } from '../../report/html/document.ts';
import { html } from '../../report/html/html.ts';
import { violationNotices } from '../commands/compare/conclude-comparison.ts';
import { holdFolders } from '../commands/parts/output-folders.ts';
import { explain } from '../files/input.ts';
import { loadScenario } from '../files/load-scenario.ts';
import { OutputFolder } from '../files/output/output-folder.ts';
import { readScenes, writePlayground } from '../files/write-playground.ts';
import { compare } from '../library/functions.ts';
import type { CompareCallOptions } from '../library/options.ts';
import { loadLab, SHIPPED_LABS } from '../plugins/load-lab.ts';
import { comparisonCard, type GalleryEntry } from './comparison-card.ts';

export interface GalleryOptions {
  /** The folder of the scenario files. */
  readonly scenarios: string;
  /** The folders of the playground's scenes and labs. Links hold the numbers of scenes, so the order matters. */
  readonly scenes: readonly string[];
  /** The address of the site that the gallery belongs to. */
  readonly home?: string;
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

const PAGE = 'index.html';
const REDIRECT = 'play/index.html';

/** Throws a UsageError if one of the user's files is in the way. */
export async function buildGallery(options: GalleryOptions): Promise<BuiltGallery> {
  const folder = new OutputFolder(options.out);
  const release = await holdFolders([{ folder, names: [PAGE, REDIRECT] }]);
  return fillGallery(folder, options).finally(release);
}

async function fillGallery(folder: OutputFolder, options: GalleryOptions): Promise<BuiltGallery> {
  const { scenarios, out, only = '', version, home, say, signal } = options;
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
  await writePlayground(folder, PAGE, {
    version,
    home,
    scenes: options.scenes.flatMap(readScenes).flatMap((read) => (read.ok ? [read.scene] : [])),
    protocolLabs: await Promise.all(SHIPPED_LABS.map(loadLab)),
    comparisons: entries.map(comparisonCard),
    isEditable: true,
  });
  folder.write(REDIRECT, await renderRedirect(version));
  return { entries, page: folder.pathOf(PAGE) };
}

/** Links of releases up to 0.7.0 point to play/index.html, and name their lab in the fragment. */
const renderRedirect = (version: string): Promise<string> =>
  renderDocument({
    title: 'The labs have moved',
    style: '',
    content: html`<p>The labs are in <a href="../index.html">the gallery</a>.</p>`,
    footer: `Written by fivenines ${version}.`,
    scripts: ["location.replace('../index.html' + location.hash)"],
  });

async function entryOf(file: string, label: string, options: CompareCallOptions): Promise<GalleryEntry> {
  try {
    const comparison = await compare(file, options);
    if (comparison.interrupted) return { label, comparison: undefined, problem: 'interrupted' };
    return { label, comparison, problem: violationNotices(comparison).join('\n') };
  } catch (error) {
    return { label, comparison: undefined, problem: explain(error) };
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

/** What a hunt leaves in its folder: hunt.json, and for each finding the scenario that replays it, its annotated trace and its pages. */
import { existsSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { SECOND } from '../../core/time.ts';
import { renderFinding } from '../../hunt/explain/render-finding.ts';
import type { Finding } from '../../hunt/finding.ts';
import type { Upgrade } from '../../hunt/hunt-space.ts';
import { planToScenario } from '../../hunt/plan-to-scenario.ts';
import { describeShape } from '../../hunt/shrink/describe-shape.ts';
import type { UsedPlugin } from '../../measure/result.ts';
import { printScenario } from '../../scenario/print/print-scenario.ts';
import { BundleError, engineWith } from '../bundle-engine.ts';
import { replayCommand } from '../command-text.ts';
import { freeName, writeFileWhole } from '../write-file.ts';
import { readScene, writePlayground } from '../write-playground.ts';
import type { FindingGroup } from './finding-groups.ts';
import type { Hunted } from './hunt-all.ts';
import { HANG } from './hunt-threads.ts';

/** The end of the name of the page in which a finding can be played. */
const PLAY = '.play.html';

/** The scenario file of a group. */
const findingFile = (folder: string, { property, number }: FindingGroup): string =>
  join(folder, `${property}-${number}.yaml`);

/** The file beside a finding's scenario that has another ending. */
const sibling = (file: string, ending: string): string => file.replace(/\.yaml$/, ending);

export interface FindingFiles {
  /** Replaces what an earlier, larger finding of the group left. Findings of other hunts get another name before. */
  write(group: FindingGroup): Promise<void>;
  /** Those that are not there, or were not: a call before this one may have been killed too soon. */
  complete(groups: readonly FindingGroup[]): Promise<void>;
}

export interface FindingFilesOptions {
  readonly version: string;
  readonly plugins: readonly string[];
  /** Whether what lies there of a property is of other hunts. */
  readonly isOfOthers: (property: string) => boolean;
  readonly onMoved: (file: string, to: string) => void;
}

export function openFindingFiles(folder: string, options: FindingFilesOptions): FindingFiles {
  const written = new Set<string>();
  const write = async (group: FindingGroup): Promise<void> => {
    const file = findingFile(folder, group);
    if (!written.has(file) && existsSync(file) && options.isOfOthers(group.property)) {
      options.onMoved(file, moveAside(file));
    }
    written.add(file);
    await writeFinding(folder, group, options);
  };
  return {
    write,
    async complete(groups) {
      for (const group of groups) {
        const file = findingFile(folder, group);
        if (!written.has(file) && (!existsSync(file) || options.isOfOthers(group.property))) await write(group);
      }
    },
  };
}

/** With the text and the page beside it. Answers its new name. */
function moveAside(file: string): string {
  const name = freeName(file);
  for (const ending of ['.yaml', '.txt', '.html', PLAY]) {
    const [from, to] = [file, name].map((each) => sibling(each, ending));
    if (existsSync(from)) renameSync(from, to);
  }
  // The replay command and the link to the playground name the files.
  const [was, is] = [file, name].map((each) => basename(each, '.yaml'));
  for (const ending of ['.yaml', '.txt', '.html']) {
    const moved = sibling(name, ending);
    if (!existsSync(moved)) continue;
    const text = readFileSync(moved, 'utf8');
    writeFileWhole(moved, text.replaceAll(`${was}${PLAY}`, `${is}${PLAY}`).replaceAll(`${was}.yaml`, `${is}.yaml`));
  }
  return name;
}

async function writeFinding(
  folder: string,
  group: FindingGroup,
  { version, plugins }: { readonly version: string; readonly plugins: readonly string[] },
): Promise<void> {
  const file = findingFile(folder, group);
  const command = replayCommand(file, plugins);
  const { plan, detail } = group.best;
  if (group.property === HANG) {
    // A trace would require running it to its end.
    const comment = `Found by fivenines ${version}: ${detail}\nReplay: ${command}`;
    writeFileWhole(file, printScenario(planToScenario(plan), { comment }));
    return;
  }
  const playground = sibling(file, PLAY);
  const canPlay = (await whyNotBundled(plugins)) === undefined;
  const rendered = await renderFinding({ plan, command, version, play: canPlay ? basename(playground) : undefined });
  writeFileWhole(file, rendered.yaml);
  writeFileWhole(sibling(file, '.txt'), rendered.text);
  writeFileWhole(sibling(file, '.html'), rendered.html);
  const read = canPlay ? readScene({ name: file, text: rendered.yaml, sha256: '' }) : undefined;
  // A playground that is already there shows an earlier finding.
  if (!read?.ok) return rmSync(playground, { force: true });
  const start = { time: Math.round(group.best.atSeconds * SECOND) };
  await writePlayground(playground, { version, scenes: [read.scene], start, plugins: absolute(plugins) });
}

const absolute = (paths: readonly string[]): string[] => paths.map((path) => resolve(path));

/** Undefined if a playground can include these plug-ins. */
async function whyNotBundled(plugins: readonly string[]): Promise<string | undefined> {
  try {
    if (plugins.length > 0) await engineWith(absolute(plugins));
    return undefined;
  } catch (error) {
    if (error instanceof BundleError) return error.message;
    throw error;
  }
}

export interface FindingPages {
  /** The page with the space-time diagram and the annotated trace. Absent if it was not written. */
  readonly page?: string;
  readonly playground: { readonly file: string } | { readonly missing: string };
}

/** The pages that exist for a finding, or the reason why it has no playground. */
export async function findingPages({ file, property }: HuntFinding, plugins: readonly string[]): Promise<FindingPages> {
  if (property === HANG) return { playground: { missing: 'the run never ends' } };
  const [page, playground] = [sibling(file, '.html'), sibling(file, PLAY)];
  const missing = async () => (await whyNotBundled(plugins)) ?? '`fivenines play` on the scenario file can try again';
  return {
    ...(existsSync(page) && { page }),
    playground: existsSync(playground) ? { file: playground } : { missing: await missing() },
  };
}

/** A finding as it is before anybody has shrunk it, for whoever cannot wait. Answers the scenario that replays it. */
export function writeFound(folder: string, { plan, violation, run }: Finding, version: string): string {
  const file = join(folder, 'found', `${violation.property}-${run}.yaml`);
  const comment = `Found by fivenines ${version}, and not shrunk: ${violation.detail}`;
  writeFileWhole(file, printScenario(planToScenario(plan), { comment }));
  return file;
}

export interface HuntResult {
  readonly schema: 1;
  readonly version: string;
  /** Hash of the code that made the runs. Absent in files of version 0.1.0. */
  readonly engine?: string;
  readonly scenario: string;
  readonly protocol: string;
  /** From which version to which; absent without an upgrade. */
  readonly upgrade?: Upgrade;
  readonly seed: number;
  /** Absent without any. */
  readonly plugins?: readonly UsedPlugin[];
  readonly runs: number;
  readonly seconds: number;
  readonly runsPerSecond: number;
  /** Distinct abstract states of the cluster. */
  readonly states: number;
  readonly interrupted: boolean;
  /** Runs that broke a property first, by property. */
  readonly failures: Readonly<Record<string, number>>;
  readonly findings: readonly HuntFinding[];
}

export interface HuntFinding {
  readonly property: string;
  readonly shape: string;
  /** The scenario that replays it. */
  readonly file: string;
  readonly detail: string;
  readonly atSeconds: number;
  /** The run that found it first, from 0. */
  readonly run: number;
  /** Faults, orders and operations of the shrunk run. */
  readonly decisions: number;
  /** Findings of this shape, of those that were shrunk. */
  readonly count: number;
}

/** What a hunt came to, as plain data: hunt.json, and `hunt --json`. */
export function huntResult(
  hunted: Hunted,
  about: Pick<HuntResult, 'version' | 'engine' | 'scenario' | 'protocol' | 'upgrade' | 'seed' | 'plugins'>,
  folder: string,
): HuntResult {
  const { runs, seconds, runsPerSecond, states, interrupted, failures, groups } = hunted;
  const findings = groups.map((group): HuntFinding => {
    const { plan, detail, atSeconds } = group.best;
    const { property, run, count } = group;
    const decisions = plan.faults.length + plan.orders.length + plan.operations.length;
    const file = findingFile(folder, group);
    return { property, shape: describeShape(plan, property), file, detail, atSeconds, run, decisions, count };
  });
  return { schema: 1, ...about, runs, seconds, runsPerSecond, states, interrupted, failures, findings };
}

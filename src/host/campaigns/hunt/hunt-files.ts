/** What a hunt leaves in its folder: hunt.json, and for each finding the scenario that replays it, its annotated trace and its pages. */

import { existsSync, readFileSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { SECOND } from '../../../core/time.ts';
import type { UsedPlugin } from '../../../engine/measure/result.ts';
import { type FindingToRender, printFinding, renderFinding } from '../../../search/hunt/explain/render-finding.ts';
import type { Finding } from '../../../search/hunt/finding.ts';
import { scenarioOf } from '../../../search/hunt/general/hunted-scenario.ts';
import type { HuntSpace, Upgrade } from '../../../search/hunt/hunt-space.ts';
import type { Restrictions } from '../../../search/hunt/restrictions.ts';
import type { RunPlanOptions } from '../../../search/hunt/run-plan.ts';
import { describeShape } from '../../../search/hunt/shrink/describe-shape.ts';
import type { TriedCounts } from '../../../search/hunt/tried.ts';
import { MESSAGE_STORM } from '../../../simulation/event-limit.ts';
import { BundleError, engineWith } from '../../files/bundle-engine.ts';
import type { OutputFolder } from '../../files/output/output-folder.ts';
import { freeName } from '../../files/write-file.ts';
import { readScene, writePlayground } from '../../files/write-playground.ts';
import { replayCommand } from '../../process/command-text.ts';
import type { FindingGroup } from './finding-groups.ts';
import type { Hunted } from './hunt-all.ts';
import { HANG } from './hunt-threads.ts';
import type { Replayer } from './replay-finding.ts';

/** The end of the name of the page in which a finding can be played. */
const PLAY = '.play.html';

const PAGE_ENDINGS = ['.txt', '.html', PLAY];
const ENDINGS = ['.yaml', ...PAGE_ENDINGS];

/** The name of a group's scenario file. If the user has a file of its usual names, such as an edited finding, the name gets `-new`. */
function findingName(folder: OutputFolder, { property, number }: FindingGroup): string {
  for (let attempt = 0; ; attempt++) {
    const stem = `${property}-${number}${['', '-new'][attempt] ?? `-new${attempt}`}`;
    if (ENDINGS.every((ending) => folder.canWrite(stem + ending))) return `${stem}.yaml`;
  }
}

/** The file beside a finding's scenario that has another ending. */
const sibling = (file: string, ending: string): string => file.replace(/\.yaml$/, ending);

export interface FindingFiles {
  /** Replaces what an earlier, larger finding of the group left. Findings of other hunts get another name before. */
  write(group: FindingGroup): Promise<void>;
  /** Those that are not there, or were not: a call before this one may have been killed too soon. */
  complete(groups: readonly FindingGroup[]): Promise<void>;
  /** The path of a group's scenario file, once `complete` has ended. */
  fileOf(group: FindingGroup): string;
  /** The files that do not reproduce their violation, with what happens instead. `complete` has replayed all files. */
  readonly replayProblems: ReadonlyMap<string, string>;
}

export interface FindingFilesOptions {
  readonly version: string;
  readonly plugins: readonly string[];
  /** How the hunt runs its plans. */
  readonly run: RunPlanOptions;
  readonly replayer: Pick<Replayer, 'problemOf'>;
  /** Whether what lies there of a property is of other hunts. */
  readonly isOfOthers: (property: string) => boolean;
  readonly onMoved: (file: string, to: string) => void;
}

export function openFindingFiles(folder: OutputFolder, options: FindingFilesOptions): FindingFiles {
  const written = new Set<string>();
  /** By property and number. */
  const names = new Map<string, string>();
  const chooseName = (group: FindingGroup): string => {
    const name = findingName(folder, group);
    names.set(`${group.property} ${group.number}`, name);
    return name;
  };
  const nameOf = (group: FindingGroup): string => names.get(`${group.property} ${group.number}`) ?? chooseName(group);
  const replayProblems = new Map<string, string>();
  /** Returns whether the file reproduces the violation. */
  const replay = async (file: string, { property, best }: FindingGroup): Promise<boolean> => {
    const problem = await options.replayer.problemOf(file, {
      // A verdict may be dated at the end of the run, and `fivenines run` goes on until the last request has ended.
      property,
      ...(best.plan.scenario === undefined && { atSeconds: best.atSeconds }),
    });
    if (problem === undefined) replayProblems.delete(file);
    else replayProblems.set(file, problem);
    return problem === undefined;
  };
  const writeNow = async (group: FindingGroup): Promise<void> => {
    const name = chooseName(group);
    const file = folder.pathOf(name);
    if (!written.has(name) && folder.has(name) && options.isOfOthers(group.property)) {
      options.onMoved(file, folder.pathOf(moveAside(folder, name)));
    }
    written.add(name);
    const { version, plugins, run } = options;
    const finding = { plan: group.best.plan, command: replayCommand(file, plugins), version, run };
    const yaml = printFinding(finding, { ...group.best, property: group.property });
    folder.write(name, yaml);
    // Pages that are already there show an earlier finding.
    for (const ending of PAGE_ENDINGS) folder.remove(sibling(name, ending));
    const replays = await replay(file, group);
    // A trace would require running a hang to its end.
    if (group.property !== HANG) await writePages(folder, name, { ...finding, yaml, replays }, group, plugins);
  };
  // One at a time: two threads may improve the same group, and a file must not change during its replay.
  let queue = Promise.resolve();
  const write = (group: FindingGroup): Promise<void> => {
    const { best } = group;
    queue = queue.then(() => writeNow({ ...group, best }));
    return queue;
  };
  return {
    write,
    fileOf: (group) => folder.pathOf(nameOf(group)),
    replayProblems,
    async complete(groups) {
      for (const group of groups) {
        const name = nameOf(group);
        if (written.has(name)) continue;
        const file = folder.pathOf(name);
        // A file of an earlier call is written again if it is gone, or if that call ended before its pages.
        const isThere = folder.has(name) && (group.property === HANG || folder.has(sibling(name, '.html')));
        if (!isThere || options.isOfOthers(group.property) || !(await replay(file, group))) await write(group);
      }
    },
  };
}

/** Renames a finding's file, with its trace and page. Returns the new name. */
function moveAside(folder: OutputFolder, file: string): string {
  const isFree = (path: string): boolean => ENDINGS.every((ending) => !existsSync(sibling(path, ending)));
  const name = basename(freeName(folder.pathOf(file), isFree));
  for (const ending of ENDINGS) folder.rename(sibling(file, ending), sibling(name, ending));
  // The replay command and the link to the playground name the files.
  const [was, is] = [file, name].map((each) => basename(each, '.yaml'));
  for (const ending of ['.yaml', '.txt', '.html']) {
    const moved = sibling(name, ending);
    if (!folder.has(moved)) continue;
    const text = readFileSync(folder.pathOf(moved), 'utf8');
    folder.write(moved, text.replaceAll(`${was}${PLAY}`, `${is}${PLAY}`).replaceAll(`${was}.yaml`, `${is}.yaml`));
  }
  return name;
}

async function writePages(
  folder: OutputFolder,
  file: string,
  { yaml, replays, ...finding }: FindingToRender & { readonly yaml: string; readonly replays: boolean },
  { property, best }: FindingGroup,
  plugins: readonly string[],
): Promise<void> {
  const playground = sibling(file, PLAY);
  const canPlay =
    replays && property !== MESSAGE_STORM && !usesVm(best.plan) && (await whyNotBundled(plugins)) === undefined;
  try {
    const rendered = await renderFinding({ ...finding, play: canPlay ? playground : undefined });
    folder.write(sibling(file, '.txt'), rendered.text);
    folder.write(sibling(file, '.html'), rendered.html);
  } catch (error) {
    // The plan of a protocol that is not deterministic may violate nothing this time.
    if (replays || !(error instanceof RangeError)) throw error;
  }
  const read = canPlay ? readScene({ name: file, text: yaml, sha256: '' }) : undefined;
  if (!read?.ok) return;
  const start = { time: Math.round(best.atSeconds * SECOND) };
  await writePlayground(folder, playground, {
    version: finding.version,
    scenes: [read.scene],
    start,
    plugins: absolute(plugins),
  });
}

const usesVm = (subject: Pick<HuntSpace, 'scenario'>): boolean =>
  subject.scenario !== undefined && scenarioOf(subject).services.some((service) => service.usesVm);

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
export async function findingPages(
  finding: HuntFinding,
  plugins: readonly string[],
  space: HuntSpace,
): Promise<FindingPages> {
  const { file, property, replayed } = finding;
  if (property === HANG) return { playground: { missing: 'the run never ends' } };
  const page = sibling(file, '.html');
  const playground = sibling(file, PLAY);
  const missing = async (): Promise<string> => {
    if (usesVm(space)) return 'a browser cannot run Node.js or Go programs';
    if (property === MESSAGE_STORM) return 'the storm would freeze the page';
    if (replayed === false) return 'the file does not replay';
    return (await whyNotBundled(plugins)) ?? '`fivenines play` on the scenario file can try again';
  };
  return {
    ...(existsSync(page) && { page }),
    playground: existsSync(playground) ? { file: playground } : { missing: await missing() },
  };
}

/**
 * Writes a finding before it is shrunk, so that users need not wait. Returns the path of the scenario that replays it.
 */
export function writeFound(
  folder: OutputFolder,
  { plan, violation, run }: Finding,
  version: string,
  plugins: readonly string[],
): string {
  for (let number = 1; ; number++) {
    const name = `found/${violation.property}-${run}${number === 1 ? '' : `-${number}`}.yaml`;
    if (existsSync(folder.pathOf(name)) && !folder.has(name)) continue;
    const file = folder.pathOf(name);
    folder.write(name, printFinding({ plan, version, command: replayCommand(file, plugins) }, violation));
    return file;
  }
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
  /** Absent without any. */
  readonly restrictions?: Restrictions;
  readonly runs: number;
  readonly seconds: number;
  readonly runsPerSecond: number;
  /** Distinct abstract states of the cluster. */
  readonly states: number;
  /** For the general space: the runs whose history was too hard to check, and a hash of the fingerprints of all runs. */
  readonly undecided?: number;
  readonly fingerprint?: string;
  /** Absent in files of version 0.3.0. */
  readonly tried?: TriedCounts;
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
  /** The number of faults, admin operations and client operations in the shrunk run. */
  readonly decisions: number;
  /** Findings of this shape, of those that were shrunk. */
  readonly count: number;
  /** Whether running `file` reproduced the violation. Absent in files of version 0.1.0. */
  readonly replayed?: boolean;
  /** What happened instead, if it did not. */
  readonly replayProblem?: string;
  /** False if shrinking was cut short, so that a smaller run may exist. Absent in files of version 0.1.0. */
  readonly fullyShrunk?: boolean;
}

/** What a hunt came to, as plain data: hunt.json, and `hunt --json`. */
export function huntResult(
  hunted: Hunted,
  about: Pick<
    HuntResult,
    | 'version'
    | 'engine'
    | 'scenario'
    | 'protocol'
    | 'upgrade'
    | 'seed'
    | 'plugins'
    | 'restrictions'
    | 'undecided'
    | 'fingerprint'
  >,
  { fileOf, replayProblems }: Pick<FindingFiles, 'fileOf' | 'replayProblems'>,
): HuntResult {
  const { runs, seconds, runsPerSecond, states, tried, interrupted, failures, groups } = hunted;
  const findings = groups.map((group): HuntFinding => {
    const { plan, detail, atSeconds } = group.best;
    const { property, run, count } = group;
    const decisions = plan.faults.length + plan.adminOperations.length + plan.operations.length;
    const file = fileOf(group);
    const replayProblem = replayProblems.get(file);
    return {
      property,
      shape: describeShape(plan, property),
      file,
      detail,
      atSeconds,
      run,
      decisions,
      count,
      fullyShrunk: group.best.complete,
      replayed: replayProblem === undefined,
      ...(replayProblem !== undefined && { replayProblem }),
    };
  });
  return { schema: 1, ...about, runs, seconds, runsPerSecond, states, tried, interrupted, failures, findings };
}

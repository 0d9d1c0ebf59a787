/** The loop of a hunt of a program. Outcomes are taken in the order of their runs, so the findings do not depend on the threads. */
import { createHash } from 'node:crypto';
import type { ProgramSpec } from '../../kinds/program/program-spec.ts';
import { programNamed } from '../../kinds/program/registry.ts';
import { ProgramError } from '../bundle/bundle-program.ts';
import { programMessages } from '../messages.ts';
import { ADAPTER_ERROR } from '../service/program-judge.ts';
import type { ProgramSpace } from './program-plan.ts';
import type { ProgramAnswer, ProgramAnswers, ProgramTask } from './program-tasks.ts';
import { bugKeyOf, type FailedPlan } from './shrink-program-plan.ts';

export interface ProgramHuntOptions {
  /** Only its number of nodes counts, not which they are. */
  readonly service: ProgramSpec;
  readonly seed: number;
  readonly beyond: boolean;
  /** Limits; absent: none. A finding is shrunk even if the time runs out meanwhile. */
  readonly runs?: number;
  readonly seconds?: number;
  readonly stopAfter?: number;
  /** How many tasks may be in flight. */
  readonly jobs: number;
  perform(task: ProgramTask): Promise<ProgramAnswer>;
  readonly signal?: AbortSignal;
  onProgress?(hunt: ProgramHunt): void;
  onFinding?(finding: ProgramFinding, space: ProgramSpace): void;
}

export interface ProgramFinding extends FailedPlan {
  /** The run that found it, from 0. */
  readonly run: number;
  readonly trace: string;
  /** Runs that failed in the same way. */
  count: number;
}

export interface ProgramHunt {
  readonly space: ProgramSpace;
  runs: number;
  seconds: number;
  /** Runs whose history was too hard to check. */
  undecided: number;
  /** A hash of the fingerprints of all runs. */
  fingerprint: string;
  /** Runs with a violation, by property. */
  readonly failures: Record<string, number>;
  /** By `bugKeyOf`. */
  readonly findings: Map<string, ProgramFinding>;
}

const RUNS_PER_TASK = 4;
/** Shrinking can change a failure's key, by removing its restarts. The original key is then tried again, up to this limit. */
const SHRINKS_PER_KEY = 2;
/** They say that the program cannot be tested as it is, and not that it has a bug. */
const UNUSABLE: ReadonlySet<string> = new Set([ADAPTER_ERROR, 'unsupported-module']);

/** Rejects with a `ProgramError` if the program does not work even without faults, or cannot be simulated. */
export async function huntProgram(options: ProgramHuntOptions): Promise<ProgramHunt> {
  const { seed, jobs, signal, runs = Infinity, seconds = Infinity, stopAfter = Infinity } = options;
  const perform = <Task extends ProgramTask>(task: Task) =>
    options.perform(task) as Promise<ProgramAnswers[Task['type']]>;
  const began = performance.now();
  const space = await spaceOf(options);
  const hunt: ProgramHunt = {
    space,
    runs: 0,
    seconds: 0,
    undecided: 0,
    fingerprint: '',
    failures: {},
    findings: new Map(),
  };
  const isDone = (): boolean => hunt.findings.size >= stopAfter || signal?.aborted === true;
  const shrinks = new Map<string, number>();
  const inFlight: Promise<ProgramAnswers['run']>[] = [];
  for (let next = 0; !isDone(); ) {
    for (; inFlight.length < jobs && next < runs && hunt.seconds < seconds; next += RUNS_PER_TASK) {
      const numbers = Array.from({ length: Math.min(RUNS_PER_TASK, runs - next) }, (_, i) => next + i);
      const answer = perform({ type: 'run', space, seed, runs: numbers });
      // The hunt may end before it awaits this.
      answer.catch(() => {});
      inFlight.push(answer);
    }
    const outcomes = await inFlight.shift();
    if (outcomes === undefined) break;
    for (const outcome of outcomes) {
      if (isDone()) break;
      const found = count(hunt, outcome);
      if (found === undefined) continue;
      const key = bugKeyOf(found);
      shrinks.set(key, (shrinks.get(key) ?? 0) + 1);
      if ((shrinks.get(key) ?? 0) > SHRINKS_PER_KEY) continue;
      const finding = { ...(await perform({ type: 'shrink', space, found })), run: hunt.runs - 1, count: 1 };
      if (isKnown(hunt, finding)) continue;
      hunt.findings.set(bugKeyOf(finding), finding);
      options.onFinding?.(finding, space);
    }
    hunt.seconds = (performance.now() - began) / 1000;
    options.onProgress?.(hunt);
  }
  return hunt;
}

async function spaceOf({ service: given, beyond, perform }: ProgramHuntOptions): Promise<ProgramSpace> {
  const service = { ...given, nodes: given.nodes.map((_, node) => node) };
  const { operations } = programNamed(service.program);
  if (!operations.includes('read') || !operations.includes('write'))
    throw new ProgramError(programMessages.needsReadAndWrite(service.program));
  const measured = (await perform({ type: 'measure', service })) as ProgramAnswers['measure'];
  if ('problem' in measured) throw new ProgramError(measured.problem);
  return { service, beyond, startup: measured.startup };
}

/** Returns the failed plan if it shows a new bug. */
function count(
  hunt: ProgramHunt,
  { violation, plan, fingerprint, isUndecided }: ProgramAnswers['run'][number],
): FailedPlan | undefined {
  hunt.runs++;
  hunt.undecided += Number(isUndecided);
  hunt.fingerprint = createHash('sha256')
    .update(hunt.fingerprint + fingerprint)
    .digest('hex')
    .slice(0, 16);
  if (violation === undefined) return undefined;
  const { property, detail } = violation;
  if (UNUSABLE.has(property)) throw new ProgramError(detail);
  hunt.failures[property] = (hunt.failures[property] ?? 0) + 1;
  return isKnown(hunt, { plan, violation }) ? undefined : { plan, violation };
}

/** If so, the failure is counted towards its finding. */
function isKnown({ findings }: ProgramHunt, failed: FailedPlan): boolean {
  const known = findings.get(bugKeyOf(failed));
  if (known !== undefined) known.count++;
  return known !== undefined;
}

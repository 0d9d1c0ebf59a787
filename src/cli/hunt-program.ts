/** `fivenines hunt` for a service of kind `program`. It is loaded on demand, with the runtime of programs. */
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import type { HuntFinding, HuntResult } from '../campaigns/hunt/hunt-files.ts';
import { openWorkerPool } from '../campaigns/threads/worker-pool.ts';
import { formatCount } from '../core/units/format-quantity.ts';
import type { UsedPlugin } from '../measure/result.ts';
import { replayCommand } from '../node/command-text.ts';
import { tuneEngine } from '../node/tune-engine.ts';
import { freeName, writeFileWhole } from '../node/write-file.ts';
import { ProgramError } from '../programs/bundle/bundle-program.ts';
import { findingScenario, shapeOf } from '../programs/hunt/explain-finding.ts';
import { huntProgram, type ProgramFinding, type ProgramHuntOptions } from '../programs/hunt/hunt-program.ts';
import type { ProgramSpace } from '../programs/hunt/program-plan.ts';
import type { ProgramAnswer, ProgramTask } from '../programs/hunt/program-tasks.ts';
import { currentBuild } from './command-line.ts';
import { EXIT, explainFailure, interruptSignal, UsageError } from './exit.ts';
import { holdFolders, labelFiles } from './output-folders.ts';
import { createHuntTicker } from './terminal.ts';

export interface ProgramHuntRequest
  extends Pick<ProgramHuntOptions, 'service' | 'seed' | 'beyond' | 'runs' | 'seconds' | 'stopAfter' | 'jobs'> {
  readonly file: string;
  readonly scenario: string;
  readonly out: string | undefined;
  readonly json: boolean;
  /** As absolute paths, and as they were typed. */
  readonly plugins: readonly string[];
  readonly used: readonly UsedPlugin[] | undefined;
}

/** hunt.json. `states` is 0, because a black box gives no coverage. */
export interface ProgramHuntResult extends HuntResult {
  readonly undecided: number;
  readonly fingerprint: string;
}

/** Between Ctrl-C and giving up on a thread that does not stop, such as one in a regular expression that never ends. */
const GRACE_MS = 5000;

export async function runProgramHunt(request: ProgramHuntRequest): Promise<void> {
  const [label] = labelFiles([request.file]);
  const folder = request.out ?? join('reports', 'hunts', label);
  const typed = (request.used ?? []).map(({ file }) => file);
  const signal = interruptSignal();
  const release = await holdFolders([folder], signal);
  const ticker = createHuntTicker(label);
  tuneEngine('programs');
  const worker = new URL('./program-hunt-worker.js', import.meta.url);
  const pool = openWorkerPool<ProgramTask, ProgramAnswer>(worker, { threads: request.jobs, plugins: request.plugins });
  const overdue = new AbortController();
  signal.addEventListener('abort', () => {
    pool.stop();
    setTimeout(() => overdue.abort(), GRACE_MS).unref();
  });
  const files = new Map<ProgramFinding, string>();
  try {
    const hunt = await huntProgram({
      ...{ ...request, signal },
      perform: (task) => pool.run(task, `a task of the hunt (${task.type})`, AbortSignal.any([overdue.signal])).answer,
      onProgress: ({ runs, seconds, failures }) => ticker.update({ runs, runsPerSecond: runs / seconds, failures }),
      onFinding(finding, space) {
        const { property } = finding.violation;
        const number = 1 + [...files.keys()].filter(({ violation }) => violation.property === property).length;
        files.set(finding, writeFinding(join(folder, `${property}-${number}.yaml`), finding, space, typed));
      },
    });
    const { runs, seconds, failures, undecided, fingerprint } = hunt;
    const result: ProgramHuntResult = {
      ...{
        schema: 1,
        ...currentBuild(),
        scenario: request.scenario,
        protocol: request.service.program,
        seed: request.seed,
      },
      ...{ plugins: request.used, runs, seconds, runsPerSecond: runs / seconds, states: 0, undecided, fingerprint },
      ...{
        interrupted: signal.aborted,
        failures,
        findings: [...files].map(([finding, file]) => describe(finding, file)),
      },
    };
    const text = `${JSON.stringify(result, null, 2)}\n`;
    writeFileWhole(join(folder, 'hunt.json'), text);
    ticker.end();
    process.stdout.write(request.json ? text : summary(result, typed));
    process.exitCode = signal.aborted ? EXIT.interrupted : files.size > 0 ? EXIT.found : EXIT.ok;
  } catch (error) {
    ticker.end();
    if (!overdue.signal.aborted)
      throw error instanceof ProgramError ? new UsageError(error.message) : explainFailure(error, folder);
    process.exitCode = EXIT.interrupted;
  } finally {
    release();
    await pool.close();
  }
}

const traceFile = (file: string): string => file.replace(/\.yaml$/, '.txt');

/** A different finding of an earlier hunt gets another name. */
function writeFinding(file: string, finding: ProgramFinding, space: ProgramSpace, plugins: readonly string[]): string {
  const { property, detail } = finding.violation;
  const found = `Found by fivenines ${currentBuild().version}: ${property}: ${detail.split('\n')[0]}`;
  const text = findingScenario(space, finding, `${found}\nReplay: ${replayCommand(file, plugins)}`);
  if (existsSync(file) && readFileSync(file, 'utf8') !== text) {
    const name = freeName(file);
    renameSync(file, name);
    if (existsSync(traceFile(file))) renameSync(traceFile(file), traceFile(name));
    process.stderr.write(`${file} belongs to another hunt: renamed it to ${name}\n`);
  }
  writeFileWhole(file, text);
  writeFileWhole(traceFile(file), finding.trace);
  return file;
}

function describe(finding: ProgramFinding, file: string): HuntFinding {
  const { violation, plan, run, count } = finding;
  const { property, detail, atSeconds } = violation;
  const decisions = plan.faults.length + plan.operations.length;
  return { property, shape: shapeOf(finding), file, detail, atSeconds, run, decisions, count };
}

function summary(result: ProgramHuntResult, plugins: readonly string[]): string {
  const { runs, protocol, seconds, runsPerSecond, undecided, findings } = result;
  const lines = [
    `${formatCount(runs)} runs of ${protocol} in ${Math.round(seconds)} s (${Math.round(runsPerSecond)} runs/s)`,
  ];
  if (undecided > 0) lines.push(`The histories of ${formatCount(undecided)} runs were too hard to check`);
  if (findings.length === 0) lines.push('No violations found');
  for (const { property, detail, shape, decisions, file, count } of findings) {
    lines.push(
      `\n${property}  ${detail}`,
      `  shape   ${shape}; ${decisions} step${decisions === 1 ? '' : 's'} (faults and operations); in ${formatCount(count)} of the runs`,
      `  trace   ${traceFile(file)}`,
      `  replay  ${replayCommand(file, plugins)}`,
    );
  }
  return `${lines.join('\n')}\n`;
}

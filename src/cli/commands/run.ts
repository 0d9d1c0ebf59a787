/** `fivenines run FILE…`: simulate, print the verdict, write the report. */

import type { CommandModule } from 'yargs';
import type { Result } from '../../engine/measure/result.ts';
import { last, severalWords } from '../../host/commands/parts/options.ts';
import { sayOutcome } from '../../host/commands/parts/trace-options.ts';
import type { Job } from '../../host/commands/run/plan-jobs.ts';
import { RUN_OPTIONS, type RunArguments } from '../../host/commands/run/run-arguments.ts';
import { type JobReport, runFiles } from '../../host/commands/run/run-files.ts';
import { STANDARD_INPUT } from '../../host/files/input.ts';
import { resultToJson } from '../../host/files/write-report.ts';
import { asPath, commandText } from '../../host/process/command-text.ts';
import { colorWanted } from '../../host/process/line-aside.ts';
import { findingsOf } from '../../report/findings/findings.ts';
import { renderSummary } from '../../report/text/summary.ts';
import { printParts, widthOf } from '../terminal.ts';
import { terminalCaller } from '../terminal-caller.ts';

export const runCommand: CommandModule<object, RunArguments> = {
  command: 'run <files..>',
  describe: 'Simulate scenarios with fault injection and report their availability',
  builder: (yargs) =>
    yargs
      .positional('files', severalWords('Scenario files (- for standard input)'))
      .options(RUN_OPTIONS)
      .example('$0 run scenarios/five-nines.yaml', 'Simulate a scenario and write a report')
      .example(
        '$0 run a.yaml --runs 100 --set services.store.options.preVote=false',
        'Override the number of runs and one option',
      )
      .example("$0 run a.yaml --json | jq '.summary.availability.time'", 'Read one metric in a script') as never,
  handler: run,
};

async function run(args: RunArguments): Promise<void> {
  const printing = args.json
    ? {}
    : { onResult: (result: Result) => printSummary(result, args), onReport: printNextSteps };
  const { results, exit } = await runFiles(args, { ...terminalCaller(args.files), ...printing });
  if (args.json && results.length > 0) await printParts(resultToJson(args.files.length > 1 ? results : results[0]));
  process.exitCode = exit;
}

function printSummary(result: Result, { full }: RunArguments): void {
  const { stdout } = process;
  stdout.write(renderSummary(result, { color: colorWanted(stdout), width: widthOf(stdout), isBrief: !full }));
}

function printNextSteps({ job, result, made, path }: JobReport): void {
  const print = (line: string) => process.stdout.write(`${line}\n`);
  const remedies = remediesCommand(job, result);
  if (path) print(`Report    ${path}`);
  if (remedies) print(`Remedies  ${remedies}`);
  const { determinism, repeats, traced } = made ?? {};
  const same = 'same fingerprints, messages and results';
  if (determinism?.verdict === 'repeats') print(`Repeated  ${determinism.runs} runs in other threads: ${same}`);
  if (job.args.verifyDeterminism && repeats) print(`Repeated  ${repeats.same} runs on workers: ${same}`);
  if (job.trace && traced) print(`Trace     ${last(job.args.trace)} ${sayOutcome(job.trace, traced) ?? ''}`.trimEnd());
}

/** Undefined without a loss, and for a file in which `compare` would compare what the file names. */
function remediesCommand({ scenario, source, used, overrides }: Job, result: Result): string | undefined {
  if (scenario.compare !== undefined || source.name === STANDARD_INPUT || findingsOf(result).causes.length === 0)
    return undefined;
  return commandText([
    'compare',
    asPath(source.name),
    ...overrides.flatMap(([path, value]) => ['--set', `${path}=${value}`]),
    ...(used ?? []).flatMap(({ file }) => ['--plugin', asPath(file)]),
  ]);
}

/** `fivenines compare` for a file with `compare.tipping`. */

import { toSeconds } from '../../../core/time.ts';
import type { CompareAxis, TippingSpec } from '../../../scenario/compare-spec.ts';
import { segmentsOfPath } from '../../../scenario/compile/compile-tipping.ts';
import { describeAxes } from '../../../simulation/compare/axes.ts';
import { gridOf } from '../../../simulation/compare/grid.ts';
import type { TippingMap } from '../../../simulation/compare/tipping-map.ts';
import { untouchedFaultWarnings } from '../../../simulation/untouched-faults.ts';
import { findColumns, writeTippingMap } from '../../campaigns/compare/map-tipping.ts';
import { UsageError } from '../../process/usage-error.ts';
import { commandLine } from '../parts/command-line.ts';
import { EXIT, type ExitCode } from '../parts/exit.ts';
import { trackProgress } from '../parts/progress.ts';
import { warnOfUnusedInput } from '../parts/unused-input.ts';
import type { CompareArguments } from './compare-arguments.ts';
import type { CompareCall } from './run-variants.ts';

/** The axes of the whole grid: the panels, the load and the trigger. Throws a UsageError for what a map cannot do. */
export function tippingAxes(
  args: CompareArguments,
  panels: readonly CompareAxis[],
  { load, trigger }: TippingSpec,
): CompareAxis[] {
  const { change, metrics, until, plot, shard, queue, resume } = args;
  for (const [flag, value] of Object.entries({ change, metrics, until, plot, shard, queue, resume })) {
    if (Array.isArray(value) ? value.length > 0 : value !== undefined && value !== false)
      throw new UsageError(`--${flag} does not apply to a map: leave it out, or remove compare.tipping from the file`);
  }
  const dotted = (path: string): string => `${segmentsOfPath(path).join('.')}.`;
  const fixed = [load.path, trigger.path, segmentsOfPath(trigger.path).with(-1, 'at').join('.'), 'duration'].map(
    dotted,
  );
  const clash = panels.find(({ path }) =>
    fixed.some((each) => each.startsWith(dotted(path)) || dotted(path).startsWith(each)),
  );
  if (clash !== undefined)
    throw new UsageError(
      `${clash.path} cannot be varied: all panels of a map have the same loads, triggers and duration`,
    );
  return [...panels, load, trigger];
}

export async function runTipping(
  { args, caller, plan, label, folder, signal }: CompareCall,
  { start, lengths }: TippingSpec,
): Promise<ExitCode> {
  const { scenarios, context, jobs, plugins } = plan;
  const [{ seed, runs, duration }] = scenarios;
  const seeds = Array.from({ length: runs }, (_, i) => seed + i);
  const progress = trackProgress(label, scenarios.length / lengths.length, caller.progress);
  const onColumn = (finished: number, of: number): void => progress.update(finished / of, finished);
  const answers = await findColumns({ scenarios, seeds, start, lengths, jobs, plugins, signal, onColumn }).finally(
    progress.end,
  );
  if (answers === undefined) {
    process.stderr.write(`${label}: interrupted before the map was finished\n`);
    return EXIT.interrupted;
  }
  const columns = answers.map(({ column }) => column);
  const unusedInput = untouchedFaultWarnings(answers.flatMap(({ evidence }) => evidence));
  const warnings = [...unusedInput, ...(context.scenario.warnings ?? [])];
  const axes = describeAxes(context.axes);
  const varied = axes.slice(0, -2);
  const load = axes[axes.length - 2];
  const { name, sha256, overrides, description } = context.scenario;
  const map: TippingMap = {
    format: 1,
    version: context.version,
    scenario: { name, sha256, overrides },
    text: context.text || description,
    ...(warnings.length > 0 && { warnings }),
    seeds,
    durationSeconds: toSeconds(duration),
    triggerStartSeconds: toSeconds(start),
    triggerSeconds: lengths.map(toSeconds),
    load: { label: load.label, values: load.values.map(({ text }) => text) },
    panels: gridOf(varied.map(({ values }) => values.length)).map((point, panel) => ({
      name: point.map((value, axis) => `${varied[axis].label}=${varied[axis].values[value].text}`).join(', '),
      columns: columns.slice(panel * load.values.length, (panel + 1) * load.values.length),
    })),
  };
  const options = { page: args.page, formats: plan.chartFormats, command: commandLine() };
  const path = args.report ? await writeTippingMap(folder, map, options) : undefined;
  await caller.onAnswer({ kind: 'tipping map', map }, path);
  warnOfUnusedInput(unusedInput);
  const violating = columns.reduce((sum, { violatingRuns }) => sum + violatingRuns, 0);
  if (violating > 0)
    process.stderr.write(
      `${violating} of the runs violated an invariant; \`fivenines run\` with their values shows which\n`,
    );
  return violating > 0 ? EXIT.found : EXIT.ok;
}

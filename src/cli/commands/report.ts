/** `fivenines report FOLDER`: draws the page and the charts of a stored result again, without simulating. */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { CommandModule } from 'yargs';
import { DRAWN_FILES, drawComparison, plannedComparison } from '../../host/campaigns/compare/write-comparison.ts';
import {
  damaged,
  readStoredReport,
  STORED_NAMES,
  type StoredReport,
  storedRuns,
  UnreadableReport,
} from '../../host/campaigns/stored/stored-report.ts';
import { explainFailure } from '../../host/commands/parts/exit.ts';
import type { ArgumentsOf } from '../../host/commands/parts/options.ts';
import { choices, last, oneWord, PAGE_OPTION } from '../../host/commands/parts/options.ts';
import { holdFolders } from '../../host/commands/parts/output-folders.ts';
import { PLOT_OPTION, readStoredPlots } from '../../host/commands/parts/plot-option.ts';
import { pathsIn } from '../../host/files/output/hide-paths.ts';
import { OutputFolder, type PlannedName } from '../../host/files/output/output-folder.ts';
import { CHART_FORMATS, type ChartFormat } from '../../host/files/write-charts.ts';
import { drawResult, plannedDrawing } from '../../host/files/write-report.ts';
import { packageVersion } from '../../host/process/package-version.ts';
import { UsageError } from '../../host/process/usage-error.ts';

const OPTIONS = {
  out: { string: true, describe: 'Output folder [<folder>/report]' },
  charts: {
    string: true,
    describe: `Write each chart as ${CHART_FORMATS.join(', ')} (comma-separated) [svg,csv]`,
  },
  ...PLOT_OPTION,
  ...PAGE_OPTION,
} as const;

type ReportArguments = ArgumentsOf<typeof OPTIONS> & { folder: string };

export const reportCommand: CommandModule<object, ReportArguments> = {
  command: 'report <folder>',
  describe: 'Draw the page and the charts of a stored result again, without simulating',
  builder: (yargs) =>
    yargs
      .positional('folder', oneWord('Output folder of run or compare, or its result.json or comparison.json'))
      .options(OPTIONS)
      .example('$0 report reports/compare/load --charts pdf', 'Write the charts for a paper')
      .example(
        '$0 report reports/compare/load --plot cost.perYear,availability.requests.nines',
        'Plot two metrics',
      ) as never,
  async handler(args) {
    try {
      process.stdout.write(`Report    ${await redraw(args)}\n`);
    } catch (error) {
      throw error instanceof UnreadableReport ? new UsageError(error.message) : explainFailure(error, last(args.out));
    }
  },
};

/** Returns the path of what to look at. */
async function redraw(args: ReportArguments): Promise<string> {
  const formats = choices('charts', last(args.charts) ?? 'svg,csv', CHART_FORMATS);
  const stored = readStoredReport(args.folder, packageVersion());
  const { names, draw } = planDrawing(stored, args, formats);
  const out = last(args.out) ?? join(dirname(stored.file), 'report');
  if (out === '') throw new UsageError('--out takes a folder name');
  const taken = STORED_NAMES.find((name) => existsSync(join(out, name)));
  if (taken !== undefined) {
    throw new UsageError(
      `${out} holds a stored ${taken}, whose report would be overwritten: choose another folder with --out`,
    );
  }
  const folder = new OutputFolder(out, stored.file);
  folder.inputPaths = pathsIn(argumentsOf(stored));
  const release = await holdFolders([{ folder, names }]);
  try {
    // A folder that the user names may collect the charts of several results. Only those of this one are outdated.
    folder.command = args.out === undefined ? 'report' : `report ${folder.digestOf(stored.file)}`;
    folder.removeEarlier(DRAWN_FILES);
    await draw(folder);
    return args.page ? folder.pathOf('index.html') : out;
  } catch (error) {
    // The check of the file does not reach every optional section.
    throw error instanceof TypeError ? damaged(stored.file, `it cannot be drawn (${error.message})`) : error;
  } finally {
    release();
  }
}

/** The arguments of the command that stored it, as far as a page shows them. */
function argumentsOf(stored: StoredReport): string[] {
  const { overrides = [], plugins = [] } = ('result' in stored ? stored.result : stored.comparison).scenario;
  const varied = 'comparison' in stored ? stored.comparison.variants.map(({ name }) => name) : [];
  return [...overrides, ...plugins.map(({ file }) => file), ...varied];
}

interface Drawing {
  readonly names: readonly PlannedName[];
  draw(folder: OutputFolder): Promise<boolean>;
}

/** Checks the options against the stored file. */
function planDrawing(stored: StoredReport, { plot, page }: ReportArguments, formats: readonly ChartFormat[]): Drawing {
  if ('comparison' in stored) {
    const { comparison } = stored;
    const metrics = comparison.metrics.map(({ name }) => name);
    const files = { formats, plots: readStoredPlots(plot, metrics), page };
    return {
      names: plannedComparison(files, { metrics, hasChanges: comparison.changes !== undefined }),
      draw: (folder) => drawComparison(folder, comparison, files),
    };
  }
  if (plot !== undefined)
    throw new UsageError(`--plot needs a comparison, and ${stored.file} is the result of one scenario`);
  const runs = storedRuns(stored.file, stored.result);
  if (runs === undefined) {
    process.stderr.write(
      `fivenines: charts of single runs are left out: they need the runs.jsonl that belongs to ${stored.file}\n`,
    );
  }
  return {
    names: plannedDrawing({ formats, page }),
    draw: (folder) => drawResult(folder, stored.result, runs ?? [], { formats, page }),
  };
}

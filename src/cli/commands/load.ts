/** `fivenines load FILE`: a recorded load as a picture, how the file was understood, and the lines that say so in a scenario. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { CommandModule, Options } from 'yargs';
import { MINUTE, SECOND } from '../../core/time.ts';
import { formatDuration } from '../../core/units/format-quantity.ts';
import type { RecordingKind } from '../../engine/workload/arrivals/recording-options.ts';
import {
  JOB_PARAMETERS,
  RATE_PARAMETERS,
  RECORDING_PARAMETERS,
} from '../../engine/workload/arrivals/recording-parameters.ts';
import { EXIT } from '../../host/commands/parts/exit.ts';
import { choices, flag, last, oneWord } from '../../host/commands/parts/options.ts';
import { reportProblems, reportWarnings } from '../../host/commands/parts/report-problems.ts';
import { explain, STANDARD_INPUT } from '../../host/files/input.ts';
import { readRecordingFile, recordingFrom } from '../../host/files/read-recording-file.ts';
import { colorWanted } from '../../host/process/line-aside.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { describeIncidents, summarizeIncidents } from '../../report/recording/describe-incidents.ts';
import { omittedRowReasons } from '../../report/recording/parse-summary.ts';
import { renderLoad } from '../../report/recording/render-load.ts';
import { summarizeRecording } from '../../report/recording/summarize-recording.ts';
import { plain } from '../../report/text/typeset.ts';
import { INCIDENT_PARAMETERS } from '../../scenario/files/incidents/incident-table.ts';
import { readLoad } from '../../scenario/files/read-arrivals.ts';
import type { Recording } from '../../scenario/files/recording/read-recording.ts';
import { type FileText, isSafePath } from '../../scenario/files/scenario-source.ts';
import { recordingShape } from '../../scenario/format/recording-shape.ts';
import { recordingLines } from '../../scenario/print/print-arrivals.ts';
import { printQuantity } from '../../scenario/print/print-quantity.ts';
import { createReporter, type Reporter } from '../../scenario/problems/reporter.ts';
import { sourceText } from '../../scenario/problems/source-text.ts';
import { readYaml } from '../../scenario/yaml/read-yaml.ts';
import { entryOf, type MapEntry, type MapNode, type ScalarNode } from '../../scenario/yaml/tree.ts';
import { docWithChoices } from '../format-list.ts';
import { type LoadedIncidents, loadIncidents } from '../load-incidents.ts';
import { widthOf } from '../terminal.ts';

const PARAMETERS = { ...RECORDING_PARAMETERS, ...RATE_PARAMETERS, ...JOB_PARAMETERS, ...INCIDENT_PARAMETERS };
type Key = keyof typeof PARAMETERS;
const KEYS = Object.keys(PARAMETERS) as Key[];
const KINDS = ['timestamps', 'rates', 'incidents'] as const;

type LoadArguments = { file: string; kind?: string | string[]; json: boolean } & {
  readonly [key in Key]?: string | string[] | boolean;
};

const optionOf = (key: Key): Options => {
  if (PARAMETERS[key].type === 'boolean') return { boolean: true, describe: PARAMETERS[key].doc };
  if (key === 'where')
    return {
      array: true,
      string: true,
      nargs: 1,
      describe: 'Row filter, such as status=200 or "status>=400"; repeatable, and a row must match all filters',
    };
  return { string: true, describe: docWithChoices(PARAMETERS[key]) };
};

export const loadCommand: CommandModule<object, LoadArguments> = {
  command: 'load <file>',
  describe: 'Summarize recorded traffic or incidents, and print the YAML that replays it in a scenario',
  builder: (yargs) =>
    yargs
      .positional(
        'file',
        oneWord(
          'An access log, the results of a load test, a monitoring export or a table; may be gzipped (- for standard input)',
        ),
      )
      .options({
        kind: {
          string: true,
          describe: `Kind of recording: ${KINDS.join(', ')} [detected from the format and the columns]`,
        },
        ...Object.fromEntries(KEYS.map((key) => [key, optionOf(key)])),
        json: flag('Print summary statistics and the load over time as JSON to standard output'),
      })
      .example('$0 load access.log', 'Read request times from an access log')
      .example(
        '$0 load k6.csv --time timestamp --where metric_name=http_reqs',
        'Choose the time column and filter rows',
      )
      .example('$0 load views.csv --rate views --per 1h', 'Read hourly request counts')
      .epilogue(
        '`fivenines list recordings` explains the options, which are also scenario keys; `fivenines list traces` lists the supported formats.',
      ) as never,
  handler(args) {
    const { file } = args;
    if (/\.ya?ml$/i.test(file))
      throw new UsageError(`${file} looks like a scenario: load reads recorded traffic, such as an access log`);
    const text = read(file);
    const reporter = createReporter();
    const given = optionsOf(args, file, reporter);
    const [kind] = choices('kind', last(args.kind), KINDS);
    const incidents = reporter.problems.length > 0 ? undefined : loadIncidents(given, kind, text, reporter);
    if (incidents !== undefined) {
      reportWarnings(reporter.warnings);
      process.stdout.write(showIncidents(file, incidents, args.json, reporter));
      return;
    }
    const recording =
      reporter.problems.length > 0 || kind === 'incidents' ? undefined : understand(given, kind, text, reporter);
    if (recording === undefined) {
      reportProblems({ ok: false, problems: reporter.problems, warnings: [] });
      process.exitCode = EXIT.usage;
      return;
    }
    reportWarnings(reporter.warnings);
    if (args.json) process.stdout.write(`${JSON.stringify(plainOutcome(file, recording, reporter), null, 2)}\n`);
    else {
      const shown = { file, recording, written: linesOf(file, recording), hints: hintsOf(file, recording, given) };
      process.stdout.write(renderLoad(shown, { color: colorWanted(process.stdout), width: widthOf(process.stdout) }));
    }
  },
};

function read(file: string): FileText {
  try {
    const text = file === STANDARD_INPUT ? recordingFrom(readFileSync(0)) : readRecordingFile(file);
    if (text.ok) return text;
    throw new UsageError(`${file} ${text.message}`);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(`${file}: ${explain(error)}`);
  }
}

const scalar = (key: string, text: string, origin: string): ScalarNode => {
  const source = sourceText(origin, text);
  return { type: 'scalar', source, start: 0, end: text.length, text, plain: false, path: key };
};

const CONDITION = /^(.+?)\s*(!=|>=|<=|=|>|<)\s*(.*)$/s;

/** `status=200`, `status>=400`, or `{status: [200, 204]}` as in a scenario. */
function conditions(texts: readonly string[], reporter: Reporter): MapEntry[] {
  return texts.flatMap((text): readonly MapEntry[] => {
    const key = scalar('where', text, '--where');
    if (text.startsWith('{')) {
      const tree = readYaml(key.source, reporter, 'where', key);
      return tree?.type === 'map' ? tree.entries : [];
    }
    const [, column, operator, value] = CONDITION.exec(text) ?? [];
    if (column === undefined)
      throw new UsageError(`--where takes a column and a value, such as status=200, not "${text}"`);
    return [
      {
        key: scalar(column, column, '--where'),
        value: scalar('where', operator === '=' ? value : `${operator} ${value}`, '--where'),
      },
    ];
  });
}

/** The options as the mapping that a scenario would have. */
function optionsOf(args: LoadArguments, file: string, reporter: Reporter): MapNode {
  const name = scalar('file', file, file);
  const entries: MapEntry[] = [{ key: scalar('file', 'file', 'file'), value: name }];
  for (const key of KEYS) {
    const given = args[key];
    if (given === undefined || given === false) continue;
    const origin = `--${key}`;
    const where = key === 'where' ? conditions([given].flat().map(String), reporter) : undefined;
    const text = where === undefined ? (last(given === true ? 'true' : given) ?? '') : '';
    const value = scalar(key, text, origin);
    entries.push({
      key: scalar(key, key, origin),
      value: where === undefined ? value : { ...value, type: 'map', entries: where },
    });
  }
  return { ...name, type: 'map', path: '', entries };
}

function understand(
  options: MapNode,
  kind: RecordingKind | undefined,
  text: FileText,
  reporter: Reporter,
): Recording | undefined {
  // Which options there may be depends on the kind, which may depend on the options.
  const told = kind ?? (options.entries.some(({ key }) => key.text in RATE_PARAMETERS) ? 'rates' : undefined);
  const given = recordingShape(told ?? 'timestamps').decode(options, reporter);
  if (given === undefined || reporter.problems.length > 0) return undefined;
  const { tasks, runtime, end } = given.reading;
  const meant = told ?? ((tasks ?? runtime ?? end) === undefined ? undefined : 'timestamps');
  const runPeriod = { end: Number.POSITIVE_INFINITY };
  return readLoad(given, { kind: meant, given: given.reading, syntax: 'flags' }, text, { runPeriod, reporter });
}

const nameInScenario = (file: string): string =>
  file === STANDARD_INPUT ? 'load.csv' : isSafePath(file) ? file : basename(file);

const linesOf = (file: string, { kind, reading }: Recording): string[] =>
  recordingLines(kind, nameInScenario(file), reading);

const COPY_HINT = 'A scenario can only read files inside its own folder: copy this file there.';

function showIncidents(file: string, { table, reading }: LoadedIncidents, json: boolean, reporter: Reporter): string {
  const named = { ...reading, file: nameInScenario(file) };
  const warnings = reporter.warnings.map(({ line, message }) => ({ line, message }));
  if (json) return `${JSON.stringify({ file, ...summarizeIncidents(table, named), warnings }, null, 2)}\n`;
  return [
    plain(file),
    '',
    ...describeIncidents(table, named),
    ...(named.file === file ? [] : ['', COPY_HINT]),
    '',
  ].join('\n');
}

function hintsOf(file: string, { times, rates, step = 0, reading, understood }: Recording, options: MapNode): string[] {
  const hints: string[] = [];
  if (understood.format !== undefined)
    hints.push(`Read as ${understood.format}; \`fivenines list traces\` lists the other formats.`);
  if (
    rates !== undefined &&
    (reading.per ?? reading.values) === undefined &&
    step >= MINUTE &&
    rates.every(Number.isInteger)
  ) {
    const option = `--per ${printQuantity('duration', step)}`;
    hints.push(
      `Values without a unit are taken as requests per second. If they are request counts per ${formatDuration(step)}, add ${option}`,
    );
  }
  if (reading.spread !== undefined && entryOf(options, 'spread') === undefined) {
    hints.push('The timestamps have a resolution of one second, so requests are spread within each second.');
    const isCoarser = times[times.length - 1] >= 2 * MINUTE && times.every((time) => time % MINUTE < SECOND);
    if (isCoarser) hints.push('All timestamps are whole minutes. If their resolution is one minute, add --spread 1min');
  }
  if (nameInScenario(file) !== file) hints.push(COPY_HINT);
  return hints;
}

/** The output of `--json`. */
function plainOutcome(file: string, recording: Recording, { warnings }: Reporter): object {
  const { kind, reading, understood } = recording;
  const { stretchSeconds, perSecond, ...summary } = summarizeRecording(recording, 100);
  return {
    file,
    kind,
    ...(understood.format === undefined ? {} : { trace: understood.format }),
    ...summary,
    reading,
    clock: understood.clock?.clock ?? null,
    rows: understood.rows,
    disordered: understood.disordered,
    leftOut: omittedRowReasons(recording),
    gaps: { count: understood.gaps?.count ?? 0, seconds: (understood.gaps?.length ?? 0) / SECOND },
    emptyCells: understood.emptyCells,
    unusedColumns: understood.unusedColumns,
    warnings: warnings.map(({ line, message }) => ({ line, message })),
    load: { stretchSeconds, perSecond },
    scenario: `${linesOf(file, recording).join('\n')}\n`,
  };
}

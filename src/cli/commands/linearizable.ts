/** `fivenines linearizable FILE…`: is a history linearizable? And if not, why not? */

import type { CommandModule } from 'yargs';
import { nameHint } from '../../core/nearest-name.ts';
import { MILLISECOND } from '../../core/time.ts';
import { parseDuration } from '../../core/units/parse-duration.ts';
import { ednValue } from '../../engine/verify/history/edn-value.ts';
import { MISMATCH } from '../../engine/verify/history/history-event.ts';
import { HISTORY_FORMATS } from '../../engine/verify/history/history-formats.ts';
import { type HistoryValue, valueFault } from '../../engine/verify/history/history-value.ts';
import { type Assumptions, NIL_READS } from '../../engine/verify/linearizability/assumptions.ts';
import { initialStateProblem } from '../../engine/verify/linearizability/initial-states.ts';
import { type Judgement, judgeHistory } from '../../engine/verify/linearizability/judge-history.ts';
import type { Model } from '../../engine/verify/linearizability/model.ts';
import { MODELS } from '../../engine/verify/linearizability/models.ts';
import { EXIT, type ExitCode } from '../../host/commands/parts/exit.ts';
import type { ArgumentsOf } from '../../host/commands/parts/options.ts';
import {
  choices,
  flag,
  last,
  loadNamedPlugins,
  PLUGIN_OPTION,
  quantityOption,
  severalWords,
} from '../../host/commands/parts/options.ts';
import { warnOfUnusedPlugins } from '../../host/commands/parts/unused-input.ts';
import { readBuilt } from '../../host/files/read-built.ts';
import { HISTORY_BYTES_MAX, type LoadedHistory, readHistory } from '../../host/files/read-history.ts';
import { colorWanted } from '../../host/process/line-aside.ts';
import { packageVersion } from '../../host/process/package-version.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { type ExplainedHistory, explainHistory } from '../../report/history/explain-history.ts';
import { renderHistoryPage } from '../../report/history/render-history-page.ts';
import { pageFileOf, refusalJson, sayRefusal, writePage } from '../history-files.ts';

type JudgedHistory = ExplainedHistory & Judgement;

const OPTIONS = {
  model: {
    string: true,
    default: 'kv',
    describe: `Sequential model to check against: ${[...MODELS.keys()].join(', ')}; see fivenines list models`,
  },
  format: { string: true, describe: `File format: ${HISTORY_FORMATS.join(', ')} [detected from the content]` },
  initial: { string: true, describe: 'Initial value, such as 0; "unknown" allows any value [empty]' },
  nil: {
    string: true,
    describe:
      "Meaning of a read that returns nil. absent: the object was empty; knossos: the value is unknown, as in Jepsen's checker Knossos [knossos for a Jepsen file with a model that Knossos has; else absent]",
  },
  'time-budget': {
    string: true,
    default: '60s',
    describe: 'Time limit per history; the verdict is unknown if it is exceeded',
  },
  html: { string: true, describe: 'Write an HTML timeline to this file (one history at a time)' },
  ...PLUGIN_OPTION,
  json: flag('Print verdicts as JSON to standard output'),
} as const;

type LinearizableArguments = ArgumentsOf<typeof OPTIONS> & { files: string[] };

export const linearizableCommand: CommandModule<object, LinearizableArguments> = {
  command: 'linearizable <files..>',
  describe: 'Check operation histories for linearizability',
  builder: (yargs) =>
    yargs
      .positional(
        'files',
        severalWords(
          `History files of up to ${HISTORY_BYTES_MAX / 1024 / 1024} MiB, with lines in event order (- for standard input)`,
        ),
      )
      .options(OPTIONS)
      .example('$0 linearizable history.jsonl', 'Check a key-value history')
      .example('$0 linearizable store/history.edn --model cas-register', 'Check a Jepsen history')
      .example('$0 linearizable history.txt --model register --initial 0', 'Check registers whose initial value is 0')
      .example('$0 linearizable history.jsonl --html why.html', 'Also write a page that explains a violation')
      .example(
        '$0 linearizable history.jsonl --plugin ./stack.ts --model stack',
        'Check against your own model',
      ) as never,
  async handler(args) {
    await loadNamedPlugins(args);
    const model = modelNamed(last(args.model) ?? '');
    await warnOfUnusedPlugins(args, { named: model.name });
    const [format] = choices('format', last(args.format), HISTORY_FORMATS);
    const [nil] = choices('nil', last(args.nil), NIL_READS);
    const assumed: Assumptions = { initial: initialOf(last(args.initial), model), nil };
    const budget = (quantityOption('time-budget', args.timeBudget, parseDuration) ?? 0) / MILLISECOND;
    const html = pageFileOf(args);
    const outcomes: { file: string; loaded: LoadedHistory; checked?: JudgedHistory }[] = [];
    for (const file of args.files) {
      const loaded = readHistory(file, format, model);
      const checked = loaded.ok ? check(file, loaded, model, assumed, budget) : undefined;
      outcomes.push({ file, loaded, checked });
      if (!args.json) say(loaded, checked);
      if (html !== undefined && checked !== undefined)
        writePage(html, await renderHistoryPage(checked, packageVersion(), readBuilt('history-page.js')));
    }
    if (args.json) {
      const value = outcomes.map(({ file, loaded, checked }) => plainOutcome(file, loaded, checked));
      process.stdout.write(`${JSON.stringify(args.files.length === 1 ? value[0] : value, withoutErrorTexts, 2)}\n`);
    }
    process.exitCode = exitCode(outcomes);
  },
};

function modelNamed(name: string): Model {
  const model = MODELS.get(name);
  if (model !== undefined) return model;
  throw new UsageError(`unknown model "${name}": ${nameHint(name, [...MODELS.keys()], 'models are')}`);
}

/** JSON or EDN, or a word as it is. */
function initialOf(text: string | undefined, model: Model): HistoryValue | undefined {
  if (text === undefined) return undefined;
  if (text.trim() === '') throw new UsageError(`--initial takes a value, such as 0, or '""' for an empty string`);
  const initial = readValue(text);
  const fault = valueFault(initial) ?? initialStateProblem(model, initial);
  if (fault !== undefined) throw new UsageError(`--initial: ${fault}`);
  return initial;
}

function readValue(text: string): HistoryValue {
  for (const read of [JSON.parse, ednValue]) {
    try {
      return read(text);
    } catch {
      // Try the other syntax.
    }
  }
  return text;
}

function check(
  file: string,
  { format, operations, ignored }: LoadedHistory & { readonly ok: true },
  model: Model,
  assumed: Assumptions,
  budget: number,
): JudgedHistory {
  const end = performance.now() + budget;
  const options = { ...assumed, shouldStop: () => performance.now() > end };
  return { file, model, operations, ignored, ...judgeHistory(operations, model, options, format) };
}

function say(loaded: LoadedHistory, checked: ExplainedHistory | undefined): void {
  if (checked !== undefined) {
    process.stdout.write(explainHistory(checked, { color: colorWanted(process.stdout) }));
  } else if (!loaded.ok) sayRefusal(loaded);
}

/** The error text of an operation may hold secrets, and the built-in models read only whether it is `MISMATCH`. */
function withoutErrorTexts(this: object, key: string, value: unknown): unknown {
  return key === 'reason' && 'process' in this && value !== MISMATCH ? undefined : value;
}

/** Without what JSON cannot hold. */
function plainOutcome(file: string, loaded: LoadedHistory, checked: JudgedHistory | undefined): object {
  if (!loaded.ok) return refusalJson(file, loaded);
  const { model, operations, verdict, initial, nil, hinges } = checked as JudgedHistory;
  const { format, ignored } = loaded;
  const judged = { file, format, model: model.name, operations: operations.length, ignored };
  return { ...judged, ...verdict, initial, nil, hinges };
}

function exitCode(outcomes: readonly { loaded: LoadedHistory; checked?: JudgedHistory }[]): ExitCode {
  const verdicts = outcomes.map(({ checked }) => checked?.verdict.verdict);
  if (verdicts.includes(undefined)) return EXIT.usage;
  if (verdicts.includes('not-linearizable')) return EXIT.found;
  return verdicts.includes('unknown') ? EXIT.undecided : EXIT.ok;
}

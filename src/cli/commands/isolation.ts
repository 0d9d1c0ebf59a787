/** `fivenines isolation FILE…`: does a history of transactions satisfy an isolation model? And if not, why not? */
import type { CommandModule } from 'yargs';
import { HISTORY_FORMATS } from '../../engine/verify/history/history-formats.ts';
import { judgeTransactions } from '../../engine/verify/isolation/judge-transactions.ts';
import { DEFAULT_ISOLATION_MODEL, ISOLATION_MODEL_NAMES } from '../../engine/verify/isolation/models.ts';
import { EXIT } from '../../host/commands/parts/exit.ts';
import type { ArgumentsOf } from '../../host/commands/parts/options.ts';
import { choices, flag, isolationModelsOf, last, severalWords } from '../../host/commands/parts/options.ts';
import { readTransactions, TRANSACTIONS_BYTES_MAX } from '../../host/files/read-history.ts';
import { colorWanted } from '../../host/process/line-aside.ts';
import { packageVersion } from '../../host/process/package-version.ts';
import { explainIsolation } from '../../report/isolation/explain-isolation.ts';
import { renderIsolationPage } from '../../report/isolation/render-isolation-page.ts';
import { pageFileOf, refusalJson, sayRefusal, writePage } from '../history-files.ts';

const FORMATS = HISTORY_FORMATS.filter((format) => format !== 'etcd-log');

/** With several files, the first of these verdicts that occurs gives the exit code. */
const EXIT_CODES = [
  ['invalid', EXIT.usage],
  ['violated', EXIT.found],
  ['unknown', EXIT.undecided],
] as const;

const OPTIONS = {
  model: {
    string: true,
    default: DEFAULT_ISOLATION_MODEL,
    describe: `Models to check, separated by commas: ${ISOLATION_MODEL_NAMES.join(', ')}`,
  },
  format: { string: true, describe: `File format: ${FORMATS.join(', ')} [detected from the content]` },
  html: {
    string: true,
    describe:
      'Write an HTML page with the dependency cycles that violate the model to this file (one history at a time)',
  },
  json: flag('Print verdicts as JSON to standard output'),
} as const;

type IsolationArguments = ArgumentsOf<typeof OPTIONS> & { files: string[] };

export const isolationCommand: CommandModule<object, IsolationArguments> = {
  command: 'isolation <files..>',
  describe: 'Check histories of transactions against an isolation model',
  builder: (yargs) =>
    yargs
      .positional(
        'files',
        severalWords(
          `List-append or register histories of up to ${TRANSACTIONS_BYTES_MAX / 1024 / 1024} MiB (- for standard input)`,
        ),
      )
      .options(OPTIONS)
      .example('$0 isolation history.edn --model snapshot-isolation', 'Check a Jepsen history')
      .example('$0 isolation history.json --html why.html', 'Also write a page that explains a violation') as never,
  async handler(args) {
    const models = isolationModelsOf('model', args.model);
    const [format] = choices('format', last(args.format), FORMATS);
    const html = pageFileOf(args);
    const outcomes: { readonly file: string; readonly verdict: string }[] = [];
    for (const file of args.files) {
      const loaded = readTransactions(file, format, models);
      if (!loaded.ok) {
        outcomes.push(refusalJson(file, loaded));
        if (!args.json) sayRefusal(loaded);
        continue;
      }
      const result = judgeTransactions(loaded.table, models);
      outcomes.push({ file, ...result });
      if (!args.json) process.stdout.write(explainIsolation(file, result, { color: colorWanted(process.stdout) }));
      if (html !== undefined) writePage(html, await renderIsolationPage(file, result, packageVersion()));
    }
    if (args.json) process.stdout.write(`${JSON.stringify(outcomes.length === 1 ? outcomes[0] : outcomes, null, 2)}\n`);
    process.exitCode = EXIT_CODES.find(([worst]) => outcomes.some(({ verdict }) => verdict === worst))?.[1] ?? EXIT.ok;
  },
};

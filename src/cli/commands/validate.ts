/** `fivenines validate FILE…`: reports all errors of a scenario without running it. `--print` shows its normalized form. */

import type { CommandModule } from 'yargs';
import { EXIT } from '../../host/commands/parts/exit.ts';
import { warningsFor } from '../../host/commands/parts/method-option.ts';
import {
  loadNamedPlugins,
  PLUGIN_OPTION,
  type PluginArguments,
  SET_OPTION,
  settings,
  severalWords,
} from '../../host/commands/parts/options.ts';
import { reportProblems, reportWarnings } from '../../host/commands/parts/report-problems.ts';
import { useOfFiles, warnOfUnusedPlugins } from '../../host/commands/parts/unused-input.ts';
import { loadScenario } from '../../host/files/load-scenario.ts';
import { type ParsedScenario, parseScenario } from '../../scenario/parse-scenario.ts';
import { type PrintOptions, printScenario } from '../../scenario/print/print-scenario.ts';
import { printExpansions } from '../../scenario/products/expand-products.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { chooseMethod, extrapolatesSooner } from '../../simulation/shortcuts/choose-method.ts';

interface ValidateArguments extends PluginArguments {
  files: string[];
  json: boolean;
  print: boolean;
  set: string[];
}

const COMPARE_OMITTED =
  '`compare` is omitted: it sets keys that this form lacks, such as those of a load balancer, which is printed as a pool.';

/** The paths of a comparison refer to the file as it was written, and may not exist in the normalized form. */
function printValid({ scenario, products = [] }: ParsedScenario & { ok: true }, file?: string): string {
  const commented = (first?: string): PrintOptions => {
    const lines = [...(first === undefined ? [] : [first]), ...printExpansions(products)];
    return lines.length === 0 ? {} : { comment: lines.join('\n') };
  };
  const parses = (text: string): boolean => parseScenario({ name: 'printed.yaml', text, sha256: '' }).ok;
  const whole = printScenario(scenario, commented(file));
  if (scenario.compare === undefined || parses(whole)) return whole;
  const comment = file === undefined ? COMPARE_OMITTED : `${file}: ${COMPARE_OMITTED}`;
  const plain = printScenario({ ...scenario, compare: undefined }, commented(comment));
  return parses(plain) ? plain : whole;
}

export const validateCommand: CommandModule<object, ValidateArguments> = {
  command: 'validate <files..>',
  describe: 'Check scenario files without running them',
  builder: (yargs) =>
    yargs
      .positional('files', severalWords('Scenario files (- for standard input)'))
      .option('json', {
        type: 'boolean',
        default: false,
        describe: 'Print errors and warnings as JSON to standard output',
      })
      .option('print', {
        type: 'boolean',
        default: false,
        describe: 'Print each scenario in normalized form, omitting default values',
      })
      .options(SET_OPTION)
      .options(PLUGIN_OPTION)
      .example('$0 validate scenarios/*.yaml', 'Check several scenarios')
      .example('$0 validate mine.yaml --set duration=30d', 'Check it with an override')
      .example('$0 validate --print mine.yaml', 'Print it with aliases, node sets and units resolved') as never,
  async handler({ files, json, print, set, ...args }) {
    const overrides = settings(set);
    await loadNamedPlugins(args);
    const outcomes = files.map((file) => {
      const loaded = loadScenario(file, { overrides });
      const hasWarnings = loaded.ok && loaded.warnings.length > 0;
      return {
        file,
        loaded: hasWarnings
          ? { ...loaded, warnings: warningsFor(hasShortcut(loaded.scenario), loaded.warnings) }
          : loaded,
      };
    });
    if (json) {
      process.stdout.write(
        `${JSON.stringify(
          outcomes.map(({ file, loaded }) =>
            loaded.ok
              ? {
                  file,
                  valid: true,
                  problems: [],
                  warnings: loaded.warnings,
                  ...(print ? { printed: printValid(loaded) } : {}),
                }
              : {
                  file,
                  valid: false,
                  problems: 'problems' in loaded ? loaded.problems : [{ message: loaded.unreadable }],
                  warnings: 'problems' in loaded ? loaded.warnings : [],
                },
          ),
          null,
          2,
        )}\n`,
      );
    } else {
      for (const { file, loaded } of outcomes) {
        if (!('unreadable' in loaded)) reportWarnings(loaded.warnings);
        if (loaded.ok) {
          process.stdout.write(print ? printValid(loaded, file) : `${file}: valid\n`);
        } else reportProblems(loaded);
      }
    }
    const valid = outcomes.flatMap(({ loaded }) => (loaded.ok ? loaded : []));
    if (valid.length === outcomes.length) await warnOfUnusedPlugins(args, useOfFiles(valid));
    process.exitCode = valid.length === outcomes.length ? EXIT.ok : EXIT.usage;
  },
};

const hasShortcut = (scenario: Scenario): boolean =>
  chooseMethod(scenario).name === 'incidents' || extrapolatesSooner(scenario);

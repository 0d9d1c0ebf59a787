/** The arguments of a command from the options of a library call, checked against the command's own table of flags. */
import { nameHint } from '../../core/nearest-name.ts';
import type { ArgumentsOf } from '../commands/parts/options.ts';
import { UsageError } from '../process/usage-error.ts';
import type { FlagValues } from './option-flags.ts';

interface FlagDefinition {
  readonly describe: string;
  readonly boolean?: true;
  readonly array?: true;
  readonly default?: unknown;
}

const PRINTS_NOTHING = 'a call prints nothing, and returns what --json prints';

/** The flags that are no options, each with the reason. */
export const COMMAND_LINE_ONLY: ReadonlyMap<string, string> = new Map([
  ['json', PRINTS_NOTHING],
  ['csv', PRINTS_NOTHING],
  ['full', PRINTS_NOTHING],
  ['report', 'a call writes a report only with the option out'],
  ['shard', 'a shard has no result, so use the command line'],
]);
const NEED_OUT = ['resume', 'charts', 'plot', 'queue', 'records', 'recordsOnly'];

export const optionName = (flag: string): string => flag.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());

/** Throws a UsageError. */
export function argumentsOf<Table extends Record<string, FlagDefinition>>(
  table: Table,
  flags: FlagValues,
): ArgumentsOf<Table> {
  const known = new Map(Object.entries(table).map(([flag, definition]) => [optionName(flag), definition]));
  const args = Object.fromEntries([...known].map(([option, definition]) => [option, definition.default]));
  for (const flag of COMMAND_LINE_ONLY.keys()) known.delete(flag);
  for (const [option, value] of Object.entries(flags)) {
    const definition = known.get(option);
    if (definition === undefined) {
      const names = [...known.keys(), 'signal', 'onProgress', 'onNotice'];
      throw new UsageError(
        `unknown option ${option}: ${COMMAND_LINE_ONLY.get(option) ?? nameHint(option, names, 'the options are')}`,
      );
    }
    if (Boolean(definition.boolean) !== (typeof value === 'boolean') || (Array.isArray(value) && !definition.array)) {
      const wanted = definition.boolean ? 'true or false' : 'a string or a number';
      throw new UsageError(`the option ${option} takes ${wanted}, not ${JSON.stringify(value)}`);
    }
    if (Array.isArray(value) && value.length === 0) continue;
    if (value && NEED_OUT.includes(option) && flags.out === undefined)
      throw new UsageError(`the option ${option} needs a folder: add the option out`);
    args[option] = definition.array ? [value].flat() : value;
  }
  args.json = true;
  args.report = flags.out !== undefined;
  return args as ArgumentsOf<Table>;
}

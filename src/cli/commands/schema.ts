/** `fivenines schema`: JSON Schema of the scenario format, for editors. */

import type { CommandModule } from 'yargs';
import { loadNamedPlugins, PLUGIN_OPTION, type PluginArguments } from '../../host/commands/parts/options.ts';
import { warnOfUnusedPlugins } from '../../host/commands/parts/unused-input.ts';
import { jsonSchema } from '../../scenario/json-schema.ts';

export const schemaCommand: CommandModule<object, PluginArguments & { json: boolean }> = {
  command: 'schema',
  describe: 'Print the JSON Schema of scenario files',
  builder: (yargs) =>
    yargs
      .option('json', { type: 'boolean', default: true, describe: 'Print JSON (the only output format)' })
      .options(PLUGIN_OPTION)
      .example('$0 schema > scenario.schema.json', 'Save the schema for completion in an editor') as never,
  async handler(args) {
    await loadNamedPlugins(args);
    await warnOfUnusedPlugins(args, { takesAll: true });
    process.stdout.write(`${JSON.stringify(jsonSchema(), null, 2)}\n`);
  },
};

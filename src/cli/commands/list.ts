/** `fivenines list [topic]`: what scenario files can name. */
import type { CommandModule } from 'yargs';
import { nearestName } from '../../core/nearest-name.ts';
import { UsageError } from '../exit.ts';
import { formatEntries, type ListEntry } from '../format-list.ts';
import { TOPICS } from '../list-topics.ts';
import { loadNamedPlugins, PLUGIN_OPTION, type PluginArguments } from '../options.ts';

export const listCommand: CommandModule<object, PluginArguments & { topic?: string; json: boolean }> = {
  command: 'list [topic]',
  describe: 'List what scenarios can name',
  builder: (yargs) =>
    yargs
      .positional('topic', { type: 'string', describe: Object.keys(TOPICS).join(', ') })
      .options(PLUGIN_OPTION)
      .option('json', { type: 'boolean', default: false, describe: 'JSON on standard output' })
      .example('$0 list faults', 'every kind of fault with its parameters')
      .example('$0 list pool', 'every key of a pool with its default')
      .example('$0 list balancers', 'every balancer with its source, its cost and its options') as never,
  async handler({ topic, json, ...args }) {
    await loadNamedPlugins(args);
    if (topic !== undefined && !Object.hasOwn(TOPICS, topic)) {
      const nearest = nearestName(topic, Object.keys(TOPICS));
      const hint = nearest === undefined ? `topics are ${Object.keys(TOPICS).join(', ')}` : `did you mean ${nearest}?`;
      throw new UsageError(`nothing to list under "${topic}": ${hint}`);
    }
    const chosen = topic === undefined ? Object.keys(TOPICS) : [topic];
    if (json) {
      const value = Object.fromEntries(chosen.map((name) => [name, TOPICS[name].entries().map(plain)]));
      process.stdout.write(`${JSON.stringify(topic === undefined ? value : value[topic], null, 2)}\n`);
      return;
    }
    for (const name of chosen) {
      const { summary, entries, sources, flat, nested } = TOPICS[name];
      const shown = entries().filter((entry) => topic !== undefined || !nested || !entry.name.includes('.'));
      const detail = topic !== undefined && !flat ? 'full' : sources ? 'sources' : 'brief';
      process.stdout.write(`${name}: ${summary}\n\n${formatEntries(shown, detail)}\n`);
    }
    if (topic === undefined) process.stdout.write('`fivenines list <topic>` shows more of each.\n');
  },
};

const plain = ({ name, summary, source, complexity, example, parameters, unit, better }: ListEntry): ListEntry => ({
  name,
  summary,
  unit,
  better,
  source,
  complexity,
  example,
  parameters,
});

/** `fivenines list [topic]`: the keys, algorithms, faults and metrics that scenario files can use. */

import type { CommandModule } from 'yargs';
import { nameHint } from '../../core/nearest-name.ts';
import { loadNamedPlugins, PLUGIN_OPTION, type PluginArguments } from '../../host/commands/parts/options.ts';
import { warnOfUnusedPlugins } from '../../host/commands/parts/unused-input.ts';
import { UsageError } from '../../host/process/usage-error.ts';
import { formatEntries, type ListEntry } from '../format-list.ts';
import { allTopics } from '../list-topics.ts';
import { findGroup, findTopic, type TopicGroup, topicGroups } from '../topic-index.ts';

export const listCommand: CommandModule<object, PluginArguments & { topic?: string; json: boolean }> = {
  command: 'list [topic]',
  describe: 'List the keys, algorithms, faults and metrics that scenarios can use',
  builder: (yargs) =>
    yargs
      .positional('topic', { type: 'string', describe: 'Topic to show, such as faults [list the topics]' })
      .options(PLUGIN_OPTION)
      .option('json', {
        type: 'boolean',
        default: false,
        describe: 'Print JSON to standard output; without a topic, the entries of all topics',
      })
      .example('$0 list', 'Show the topics')
      .example('$0 list faults', 'Show every fault kind with its parameters')
      .example('$0 list pool', 'Show every key of a pool with its default')
      .example('$0 list balancers', 'Show every balancer with its source, cost and options') as never,
  async handler({ topic, json, ...args }) {
    await loadNamedPlugins(args);
    await warnOfUnusedPlugins(args, { takesAll: true });
    process.stdout.write(topic === undefined ? listAll(json) : listNamed(topic, json));
  },
};

const listAll = (json: boolean): string =>
  json ? topicsAsJson(Object.keys(allTopics())) : formatGroups(topicGroups());

function listNamed(name: string, json: boolean): string {
  const topic = findTopic(name);
  if (topic !== undefined) {
    const { summary, entries, flat } = allTopics()[topic];
    if (json) return toJson(entries().map(plain));
    return `${topic}: ${summary}\n\n${formatEntries(entries(), flat ? 'brief' : 'full')}\n`;
  }
  const group = findGroup(name);
  if (group === undefined) throw new UsageError(`unknown topic "${name}": ${hintFor(name)}`);
  return json ? topicsAsJson(group.topics) : formatGroups([group]);
}

function hintFor(name: string): string {
  const topics = Object.keys(allTopics());
  const owners = topics.filter((topic) =>
    allTopics()
      [topic].entries()
      .some((entry) => entry.name === name),
  );
  if (owners.length > 0) return `see ${owners.map((topic) => `\`fivenines list ${topic}\``).join(' or ')}`;
  return nameHint(name, topics, 'topics are');
}

function formatGroups(groups: readonly TopicGroup[]): string {
  const width = Math.max(...groups.flatMap(({ topics }) => topics.map((topic) => topic.length))) + 2;
  const sections = groups.map(
    ({ title, topics }) =>
      `${title}\n${topics.map((name) => `  ${name.padEnd(width)}${allTopics()[name].summary}\n`).join('')}`,
  );
  return `${sections.join('\n')}\n\`fivenines list <topic>\` shows the entries of a topic.\n`;
}

const toJson = (value: unknown): string => `${JSON.stringify(value, null, 2)}\n`;

const topicsAsJson = (topics: readonly string[]): string =>
  toJson(Object.fromEntries(topics.map((name) => [name, allTopics()[name].entries().map(plain)])));

const plain = ({
  name,
  summary,
  source,
  caveat,
  complexity,
  example,
  parameters,
  unit,
  better,
}: ListEntry): ListEntry => ({
  name,
  summary,
  unit,
  better,
  source,
  caveat,
  complexity,
  example,
  parameters,
});

/** The pages of docs/reference/: one per topic of `fivenines list`, those on the command line, the library and exact rules, and an index. */
import '../../dist/service-kinds/registry.js';

import { describeValues } from '../../dist/cli/format-list.js';
import { allTopics } from '../../dist/cli/list-topics.js';
import { topicGroups } from '../../dist/cli/topic-index.js';
import { commandsPage } from './commands-page.mjs';
import { commonKeysPage } from './common-keys-page.mjs';
import { EXAMPLES } from './examples.mjs';
import { explainTerms } from './explain-terms.mjs';
import { longRunsPage } from './long-runs-page.mjs';
import { choicesLast, code, detailSections, fence, page, sentence, slug, table, text } from './markdown.mjs';

const link = (topic) => `[${code(topic)}](${topic}.md)`;

/** Sources that only repeat what the default says. */
const EMPTY_SOURCE =
  /[;,] source: (none|see its keys|the defaults of its keys|(off|no delay) unless the scenario \w+ \w+|sizes matter only if the scenario sets a limit|faults happen only if the scenario has them)(?=\)|$)/;

/** A default with its source, which is a document or a reason. */
const withSource = (what, source) =>
  text(`${what}${source === undefined ? '' : ` (${source.replace(/^a choice/, "this project's choice")})`}.`);

/** A key's description as sentences. The schema ends it with "(required)" or "(default X; source: Y)". */
function describeKey(summary) {
  const [, repeated, place] = /^((?:\w+, )+\w+): as in (\S+)$/.exec(summary) ?? [];
  if (repeated)
    return `These settings can be written here too, and mean the same as under ${code(place)}: ${repeated}.`;
  const plain = summary.replace(EMPTY_SOURCE, '').replace(/ \(default (\{\}|\[\])\)/, '');
  const [, doc, required, value, source] =
    /^(.*) \((?:(required)|default:? (.*?)(?:; source: (.*))?)\)$/s.exec(plain) ?? [];
  if (doc === undefined) return sentence(plain);
  return `${sentence(doc)} ${required ? 'Required.' : withSource(`Default: ${value}`, source)}`;
}

const TYPES = {
  'random-duration': 'duration or distribution',
  'duration-range': 'range of durations',
  share: 'percentage',
  ppm: 'parts per million',
};

/** A parameter's type, default and source as sentences. */
function describeParameter(parameter) {
  const described = describeValues(parameter).replace(EMPTY_SOURCE, '');
  const [, type, value, need, source] = /^(.*?), (?:default (.*?)|(optional|required))(?:, source: (.*))?$/s.exec(
    described,
  );
  const values = type.includes(' | ') ? `One of ${type.replaceAll(' | ', ', ')}` : (TYPES[type] ?? type);
  const unit = type === 'rate' ? '/s' : '';
  return `${sentence(values)} ${withSource({ optional: 'Optional', required: 'Required' }[need] ?? `Default: ${value}${unit}`, source)}`;
}

/** The summary of a metric begins with its unit and its better direction. */
function describeMetric(summary) {
  const [, unit, better, meaning] = /^(.*?), (lower|higher|neither).*?; (.*)$/s.exec(summary);
  const measure =
    {
      share: 'a share from 0 to 1',
      count: 'a count',
      number: 'a number',
      money: 'in US dollars',
      seconds: 'in seconds',
      bytes: 'in bytes',
    }[unit] ?? unit;
  return `${sentence(meaning)} ${sentence(better === 'neither' ? measure : `${measure}; ${better} is better`)}`;
}

const DESCRIBE = {
  metrics: describeMetric,
  targets: sentence,
  recordings: (summary) => describeKey(choicesLast(summary)),
  quantities: (summary) => sentence(`written like ${summary}`),
};

function exampleSection({ about, scenario, files = {}, command }) {
  return [
    'Example',
    about,
    ...Object.entries(files).flatMap(([name, content]) => [`${code(name)}:`, fence('text', content)]),
    scenario && fence('yaml', scenario),
    command && fence('sh', `fivenines ${command}`),
  ];
}

/** Fewer repeated rows than this are quicker to read in place than to look up. */
const REPEATS_MIN = 3;

/** A table, in which the rows that one of `originals` (`{ link, rows }`) has word for word are replaced by their names and its link. */
function tableWithoutRepeats(head, rows, originals) {
  const [closest] = originals
    .map((original) => ({
      link: original.link,
      same: rows.filter((row) => original.rows.some((other) => `${other}` === `${row}`)),
    }))
    .filter(({ same }) => same.length >= REPEATS_MIN)
    .sort((a, b) => b.same.length - a.same.length);
  const own = rows.filter((row) => !closest?.same.includes(row));
  const repeats = closest && `The same as in ${closest.link}: ${closest.same.map(([name]) => name).join(', ')}.`;
  return { own, blocks: [own.length > 0 && table(head, own), repeats] };
}

function entrySections(entries) {
  const originals = [];
  return entries.map((entry) => {
    const { name, summary, parameters = [] } = entry;
    const rows = parameters.map((each) => [code(each.name), sentence(each.doc), describeParameter(each)]);
    const { own, blocks } = tableWithoutRepeats(['Parameter', 'Description', 'Type and default'], rows, originals);
    originals.push({ link: `[${code(name)}](#${slug(name)})`, rows: own });
    return [name, summary && sentence(summary), factsOf(entry), ...blocks];
  });
}

function factsOf({ example, source, caveat, complexity }) {
  const facts = [
    example && `- Example: ${code(example)}`,
    source && `- Source: ${text(source.replace(/^a choice/, "this project's choice"))}`,
    caveat && `- Caveat: ${text(caveat)}`,
    complexity &&
      `- Time complexity with n backends, to choose one for a request ("pick") and to change the list of backends ("update"): ${text(complexity)}`,
  ];
  return facts.filter(Boolean).join('\n');
}

/** A family of dotted names gets a section of its own if it has at least this many. */
const FAMILY_MIN = 4;

/** Entries without details, as tables: first the single names, then each family such as `healthChecks.*`. */
function tableSections(entries, noun, describe, poolEntries) {
  const familyOf = ({ name }) => name.split('.')[0];
  const families = [...new Set(entries.map(familyOf))].filter(
    (family) => entries.filter((entry) => familyOf(entry) === family).length >= FAMILY_MIN,
  );
  const rowOf = ({ name, summary }) => [code(name), describe(summary)];
  const section = (heading, members) => {
    const inPool = poolEntries.filter((entry) => familyOf(entry) === heading);
    const originals =
      inPool.length < FAMILY_MIN
        ? []
        : [{ link: `[${code('pool')}](pool.md#${slug(heading)})`, rows: inPool.map(rowOf) }];
    return [heading, ...tableWithoutRepeats([noun, 'Description'], members.map(rowOf), originals).blocks];
  };
  const single = entries.filter((entry) => !families.includes(familyOf(entry)));
  return [
    ...(single.length > 0 ? [section(`${noun}s`, single)] : []),
    ...families.map((family) =>
      section(
        family,
        entries.filter((entry) => familyOf(entry) === family),
      ),
    ),
  ];
}

function topicPage(topic, group) {
  const { summary, entries, flat, section } = allTopics()[topic];
  const related = group.topics.filter((other) => other !== topic).map(link);
  // Many kinds of services share groups of keys with pools, whose page describes them.
  const poolEntries = related.includes(link('pool')) ? allTopics().pool.entries() : [];
  return page(
    topic,
    [
      `${sentence(summary)} ${code(`fivenines list ${topic}`)} prints the same entries.`,
      `See also ${[...related, 'the [index](index.md)'].join(', ')}.`,
    ],
    [
      ...(topic in EXAMPLES ? [exampleSection(EXAMPLES[topic])] : []),
      ...(flat
        ? tableSections(entries(), section === undefined ? 'Name' : 'Key', DESCRIBE[topic] ?? describeKey, poolEntries)
        : entrySections(entries())),
      ...detailSections(topic),
    ].map(explainTerms(topic)),
  );
}

const INTRODUCTION = [
  'A scenario is a YAML file that describes a system, its workload and the faults to inject. These pages list every key, ' +
    'algorithm, fault and metric. [Scenarios](../scenarios.md) explains how to write and run one.',
  'In a key path, `<name>` stands for a name that you choose and `<index>` for a position in a list. `--set` takes the same ' +
    'paths. The parentheses after a default name the product or paper that it is taken from, or the reason for it.',
  'An unknown key or name is an error, reported with its position and the key or name that it probably stands for. ' +
    'An editor can [complete and check the keys](../scenarios.md#completion-in-an-editor) too.',
];

/** The pages that have only the sections of their file in `details/`: the title, the contents, and the page of the manual that introduces them. */
const RULE_PAGES = {
  reports: [
    'Reports',
    'The exact rules behind the answer, the causes, the pictures and the intervals of `run`.',
    '[Reading the report](../report.md)',
  ],
  comparisons: [
    'Comparisons',
    'The exact rules by which `compare` ranks variants, searches for a goal and finds remedies.',
    '[Comparing](../comparing.md)',
  ],
  definitions: [
    'Protocol definitions',
    'The exact rules for the nodes of a protocol definition, and for its checks, explorations and runs.',
    '[Define a protocol](../own-protocols.md)',
  ],
  contracts: [
    'Contracts of plug-ins',
    'What a balancer, a request policy, a fault or a kind of service gets and can declare.',
    '[Plug-ins](../plugins.md)',
  ],
};

const rulePages = () =>
  Object.entries(RULE_PAGES).map(([name, [title, contents, manual]]) => [
    `${name}.md`,
    page(title, [`${contents} Start with ${manual}; see also the [index](index.md).`], detailSections(name)),
  ]);

const indexPage = (groups) =>
  page('Reference', INTRODUCTION, [
    ['Command line', '[Command line](commands.md) lists the commands, their options and the exit codes.'],
    [
      'Library',
      '[Library](library.md) lists the functions with their options and results, and the keys of protocol definitions and program adapters.',
    ],
    [
      'Common keys',
      '[Common keys](common-keys.md) shows how each kind of service says its size, the time of a request, its queue limit and its errors, and what `none` turns off.',
    ],
    [
      'Exact rules',
      table(
        ['Page', 'Contents'],
        [
          [
            '[Long runs](long-runs.md)',
            'Which settings rule out skipped time, extrapolation or the estimate by incidents.',
          ],
          ...Object.entries(RULE_PAGES).map(([name, [title, contents]]) => [`[${title}](${name}.md)`, contents]),
        ],
      ),
    ],
    ...groups.map(({ title, topics }) => [
      title,
      table(
        ['Topic', 'Contents'],
        topics.map((topic) => [link(topic), sentence(allTopics()[topic].summary)]),
      ),
    ]),
  ]);

const libraryPage = () =>
  page(
    'Library',
    [
      'The keys and options of the functions in `fivenines` and `fivenines/testing`. [Tests and scripts](../library.md) says which one to call.',
    ],
    detailSections('library'),
  );

/** The text of each page, by file name. */
export async function referencePages() {
  const groups = topicGroups();
  return {
    'index.md': indexPage(groups),
    'commands.md': await commandsPage(),
    'library.md': libraryPage(),
    'common-keys.md': commonKeysPage(),
    'long-runs.md': longRunsPage(),
    ...Object.fromEntries(rulePages()),
    ...Object.fromEntries(
      groups.flatMap((group) => group.topics.map((topic) => [`${topic}.md`, topicPage(topic, group)])),
    ),
  };
}

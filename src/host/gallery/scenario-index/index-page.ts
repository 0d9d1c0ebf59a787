/** The text of scenarios/README.md. A row is one line, so that a call can keep the rows that it does not run. */
import { flagValues, flagWords } from '../../library/option-flags.ts';
import type { ListedScenario } from './list-scenarios.ts';

const INTRODUCTION = `# Scenarios

The shipped scenarios, with the answers that the simulator gives. Use \`npx fivenines compare FILE\` for a file with a \`compare:\` section, and
\`npx fivenines run FILE\` for any other. The files in \`labs/\` and \`scenes/\` are made for \`npx fivenines play FILE\`, and those in \`hunt/\` for
\`npx fivenines hunt FILE\`. A scenario that would take minutes is shortened by the option in its row.
The files in \`validation/\` are inputs of the [validations](../docs/validation.md), and are not listed.

\`npm run scenarios\` writes this page from real runs, and \`npm run scenarios -- FILE\` rewrites one row.`;

export const NOT_RUN = 'Not run yet.';

/** On one line, with everything escaped that Markdown interprets within a table cell. */
const asText = (text: string): string =>
  text
    .replace(/[ \t\r\n]+/g, ' ')
    .trim()
    .replace(/[\\`*_~[\]<>|&$]/g, '\\$&');

/** The cells before the answer. */
export const rowStart = ({ file, scenario }: ListedScenario): string =>
  `| [${asText(file)}](${file}) | ${asText(scenario.name)} |`;

export function rowOf(listed: ListedScenario, answer: string): string {
  const words = flagWords(flagValues(listed.shortening));
  const note = words.length > 0 ? ` (With \`${words.join(' ')}\`.)` : '';
  return `${rowStart(listed)} ${asText(answer)}${note} |`;
}

/** By file. */
export const rowsIn = (page: string): Map<string, string> =>
  new Map([...page.matchAll(/^\| \[.*?\]\((.*?)\) \|.*$/gm)].map(([row, file]) => [file, row]));

export function indexPage(all: readonly ListedScenario[], rows: ReadonlyMap<string, string>): string {
  const topics = [...new Set(all.map(({ topic }) => topic))];
  const contents = topics.map((topic) => `[${topic}](#${topic.toLowerCase().replaceAll(' ', '-')})`);
  const sections = topics.map((topic) => {
    const own = all.filter((listed) => listed.topic === topic);
    const lines = own.map((listed) => rows.get(listed.file) ?? `${rowStart(listed)} ${NOT_RUN} |`);
    return [`## ${topic}`, '', '| File | Question | Answer |', '| --- | --- | --- |', ...lines].join('\n');
  });
  return `${[INTRODUCTION, contents.join(' · '), ...sections].join('\n\n')}\n`;
}

/** Renders the data files of the benchmarks as pages. Each is tab-separated, with the names of its columns in the first line. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** `sectionColumns`: this many leading columns describe a section of rows. The first of them is its heading. */
const TABLES = [
  {
    path: 'docs/validation/values.tsv',
    title: 'Validation: all values',
    intro: '[Validation](../validation.md) has the summary, the method and the reasons for the misses.',
    sectionColumns: 6,
  },
  {
    path: 'docs/validation/mutants.tsv',
    title: 'Mutation benchmark: all bugs',
    intro: '[Mutation benchmark](../mutants.md) has the summary, the method and the meaning of the columns.',
    sectionColumns: 0,
  },
  {
    path: 'docs/validation/real.tsv',
    title: 'Real systems: all values',
    intro:
      '[Real systems](../real-systems.md) has the summary and the method. An experiment is named after its configuration file and its fault.',
    sectionColumns: 1,
  },
  {
    path: 'docs/validation/drivers.tsv',
    title: 'Real systems: all values of the trials in network namespaces',
    intro: '[Real systems](../real-systems.md#trials-in-network-namespaces) has the summary and the method.',
    sectionColumns: 1,
  },
  {
    path: 'docs/validation/speed.tsv',
    title: 'Speed: all measurements',
    intro:
      '[Speed](../speed.md) has the summary and the method. "Relative" is the speed relative to the first row of a group.',
    sectionColumns: 2,
  },
];

const line = (cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;

export function markdownOf(data, sectionColumns) {
  const [head, ...rows] = data
    .split(/\r?\n/)
    .filter((row) => row !== '')
    .map((row) => row.split('\t'));
  const columns = head.slice(sectionColumns);
  const sections = new Map();
  for (const row of rows) {
    const [heading, ...facts] = row.slice(0, sectionColumns);
    const list = facts.map((fact, i) => `- ${head[i + 1]}: ${fact}\n`).join('');
    const start = heading === undefined ? '' : `## ${heading}\n\n${list}\n`;
    if (!sections.has(start)) sections.set(start, [columns, columns.map(() => '---')]);
    sections.get(start).push(row.slice(sectionColumns));
  }
  return [...sections].map(([start, table]) => `${start}${table.map(line).join('\n')}\n`).join('\n');
}

/** `{ path, title, text }` for each data file of the project in `root`. */
export const tablePages = (root) =>
  TABLES.map(({ path, title, intro, sectionColumns }) => ({
    path,
    title,
    text: `# ${title}\n\n${intro}\n\n${markdownOf(readFileSync(join(root, path), 'utf8'), sectionColumns)}`,
  }));

/**
 * The measurements between their markers in docs/speed.md, a table for each section. Sections that were not measured this time
 * stay as they are: only figures of one section are compared, and each says where and when it was measured.
 */
import { readFileSync, writeFileSync } from 'node:fs';

const PAGE = new URL('../../docs/speed.md', import.meta.url);
const BEGIN = '<!-- bench:begin -->';
const END = '<!-- bench:end -->';
const HEAD = '| Measured | Subject | Value | Relative | Wanted |\n| --- | --- | --- | --- | --- |';

/** `titles`: of all sections that there are, in order. */
export function writeSpeed({ sections }, titles) {
  const text = readFileSync(PAGE, 'utf8');
  const [from, to] = [text.indexOf(BEGIN), text.indexOf(END)];
  if (from < 0 || to < from) throw new Error(`docs/speed.md lacks ${BEGIN} or ${END}`);
  writeFileSync(
    PAGE,
    `${text.slice(0, from)}${BEGIN}\n${updated(text.slice(from, to), sections, titles)}\n${text.slice(to)}`,
  );
}

/** What stands between the markers once `sections` have taken the place of their predecessors in `old`. */
export function updated(old, sections, titles) {
  const blocks = titles.flatMap((title) => {
    const section = sections.find((each) => each.title === title);
    const kept = old.split('\n\n').findIndex((part) => part.startsWith(`**${title}**`));
    if (section !== undefined) return [blockOf(section)];
    return kept < 0
      ? []
      : [
          old
            .split('\n\n')
            .slice(kept, kept + 2)
            .join('\n\n'),
        ];
  });
  const rows = blocks.join('\n').match(/^\| /gm)?.length ?? 0;
  const measurements = rows - 2 * blocks.length;
  return [
    `${measurements} measurements in ${blocks.length} sections.`,
    ...blocks,
    '× is relative to the first of its kind.',
  ].join('\n\n');
}

function blockOf({ title, conditions, rows }) {
  const lines = rows
    .filter(({ skipped }) => skipped === undefined)
    .map(({ group, subject, rate, relative, wanted }) => {
      const times = relative === undefined ? '' : `${relative.toFixed(2)} ×`;
      return `| ${group} | ${subject} | ${rate} | ${times} | ${wanted ?? ''} |`;
    });
  return `**${title}** (${conditions})\n\n${[HEAD, ...lines].join('\n')}`;
}

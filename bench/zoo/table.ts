/** The table mutant / property / runs and seconds to the first finding / size, as Markdown. */
import type { Judged } from './judge.ts';

const HEAD = ['Bug', 'What the wrong code does', 'Property', 'Runs', 'CPU seconds', 'Shrunk to', 'Known trigger'];

const SHRUNK = HEAD.indexOf('Shrunk to');

/** `before`: a page with such a table, whose sizes stand for what was not shrunk this time. */
export function markdownTable(judged: readonly Judged[], before = ''): string {
  const cells = before.split('\n').map((each) => each.slice(2, -2).split(' | '));
  const sizes = new Map(cells.filter(({ length }) => length === HEAD.length).map((each) => [each[0], each[SHRUNK]]));
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [line(HEAD), line(HEAD.map(() => '---')), ...judged.map((each) => line(row(each, sizes)))].join('\n');
}

const row = (judged: Judged, sizes: ReadonlyMap<string, string>): string[] => {
  const { mutant, runs, seconds, decisions } = judged;
  const name = mutant.protocol === 'raft' ? mutant.id : `${mutant.id} (${mutant.protocol})`;
  return [
    name,
    `${mutant.wrong} (${mutant.source})`,
    outcomeOf(judged),
    Number.isFinite(runs) ? String(runs) : '–',
    Number.isFinite(seconds) ? seconds.toFixed(1) : '–',
    Number.isFinite(decisions) ? String(decisions) : (sizes.get(name) ?? '–'),
    `${mutant.pattern} (${mutant.decisions} decisions)`,
  ];
};

function outcomeOf({ campaigns, found, properties, pass }: Judged): string {
  if (found === 0) return '**not found**';
  const named = `${properties.join(', ')}${found < campaigns ? ` in ${found} of ${campaigns}` : ''}`;
  return pass ? named : `**${named}**`;
}

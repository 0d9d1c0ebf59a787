/** The data file of the mutation benchmark, with a row for each mutant, and the list of its misses for the page. */
import { tabSeparated } from '../truth/tab-separated.ts';
import type { Judged } from './judge.ts';

const HEAD = [
  'Bug',
  'What the wrong code does',
  'Source',
  'Verdict',
  'Property',
  'Runs',
  'CPU seconds',
  'Shrunk to',
  'Known trigger',
];

const [VERDICT, SHRUNK] = [HEAD.indexOf('Verdict'), HEAD.indexOf('Shrunk to')];
const [FOUND, NOT_FOUND, OTHERWISE] = ['found', 'not found', 'not named'];

const rowsOf = (data: string): string[][] => data.split(/\r?\n/).map((line) => line.split('\t'));

/** `before`: the previous data file, whose sizes stand for what was not shrunk this time. */
export function dataOf(judged: readonly Judged[], before = ''): string {
  const sizes = new Map(rowsOf(before).map((cells) => [cells[0], cells[SHRUNK]]));
  return tabSeparated([HEAD, ...judged.map((each) => row(each, sizes))]);
}

/** The misses of a data file, as a Markdown list. */
export function missesOf(data: string): string {
  const item = (label: string, verdict: string): string => {
    const names = rowsOf(data).flatMap((cells) => (cells[VERDICT] === verdict ? [cells[0]] : []));
    return `- ${label}: ${names.join(', ') || 'none'}.`;
  };
  return [item('Not found', NOT_FOUND), item('Found, but not named', OTHERWISE)].join('\n');
}

function row(judged: Judged, sizes: ReadonlyMap<string, string>): string[] {
  const { mutant, runs, seconds, decisions, campaigns, found, properties, pass } = judged;
  const name = mutant.protocol === 'raft' ? mutant.id : `${mutant.id} (${mutant.protocol})`;
  return [
    name,
    mutant.wrong,
    mutant.source,
    pass ? FOUND : found === 0 ? NOT_FOUND : OTHERWISE,
    found === 0 ? '–' : `${properties.join(', ')}${found < campaigns ? ` in ${found} of ${campaigns}` : ''}`,
    Number.isFinite(runs) ? String(runs) : '–',
    Number.isFinite(seconds) ? seconds.toFixed(1) : '–',
    Number.isFinite(decisions) ? String(decisions) : (sizes.get(name) ?? '–'),
    `${mutant.pattern} (${mutant.decisions} decisions)`,
  ];
}

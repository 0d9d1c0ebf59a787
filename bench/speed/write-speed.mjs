/**
 * Writes measurements into docs/validation/speed.tsv, and a selection of its rows between the markers of docs/speed.md. Rows
 * that were not measured this time keep their values, and each row says where and when it was measured.
 */
import { readFileSync, writeFileSync } from 'node:fs';

const PAGE = new URL('../../docs/speed.md', import.meta.url);
const DATA = new URL('../../docs/validation/speed.tsv', import.meta.url);
const BLOCK = /(<!-- bench:begin -->\n)[\s\S]*(<!-- bench:end -->)/;
/** The columns of the data file, by the fields of a row. */
const COLUMNS = {
  section: 'Section',
  conditions: 'Conditions',
  group: 'Measured',
  subject: 'Subject',
  rate: 'Value',
  relative: 'Relative',
  wanted: 'Target',
  ofBaseline: 'Against the baseline',
  onOtherNode: 'On another Node',
  rounds: 'Rounds',
};

/** The rows of the page: a label, the section, and a text in "Measured: Subject". */
const SELECTION = [
  ["`run` of the README's `mine.yaml`", 'Short commands', 'mine.yaml'],
  ['`compare` of lab 8', 'Short commands', 'lab 8'],
  ['Hunting Raft on one thread', 'Hunted runs per CPU-second', 'raft'],
  ['Finding a planted bug', 'CPU time to find a bug', 'mutants'],
  ['The shop, estimated by incidents', 'Estimates by incidents', 'shop: run'],
  ['Ten services, estimated by incidents', 'Estimates by incidents', 'ten services: run'],
  ['HAProxy, a cache and Redis Sentinel, estimated by incidents', 'Estimates by incidents', 'haproxy-cache-sentinel'],
  ['Frequent bursts, estimated by incidents', 'Estimates by incidents', 'bursty'],
  ['A year of a Raft store with monthly crashes', 'Years', /crashes: raft$/],
  ['A year of a busy pool, fast-forwarded', 'Years', /a pool$/],
  ['A pool of 100 servers, every request simulated', 'Server pools', '100 servers, λ = 0.9: fivenines'],
  ['Heartbeats through the whole simulator', 'Heartbeats, whole simulator', 'datagrams'],
  ['A cluster of 100,000 nodes', 'Large clusters', '100,000 nodes'],
  ['Linearizability of 100,000 operations', 'Linearizability', 'register: 100,000'],
  ['Isolation of 100,000 transactions', 'Isolation', 'list-append, JSON: 100,000'],
  ['Five Maelstrom nodes', 'Programs', 'Maelstrom'],
  ['A Go test that waits for 2 s, on one core', 'Go schedules', 'fivenines go test'],
];

const selects = ([, section, text], title, { group, subject }) =>
  section === title && `${group}: ${subject}`.search(text) >= 0;

/** Whether the page shows this row of the section `title`. */
export const isOnPage = (title, row) => SELECTION.some((entry) => selects(entry, title, row));

const rowsOf = (data) =>
  data
    .split('\n')
    .slice(1)
    .filter((line) => line !== '')
    .map((line) => Object.fromEntries(Object.keys(COLUMNS).map((field, i) => [field, line.split('\t')[i]])));

/** `catalogue`: all sections with their rows, in order. */
export function writeSpeed({ sections }, catalogue) {
  const data = updated(readFileSync(DATA, 'utf8'), sections, catalogue);
  writeFileSync(DATA, data);
  const page = readFileSync(PAGE, 'utf8');
  if (!BLOCK.test(page)) throw new Error('docs/speed.md lacks its bench:begin or bench:end marker');
  writeFileSync(
    PAGE,
    page.replace(BLOCK, (_, begin, end) => `${begin}${summaryOf(data)}\n${end}`),
  );
}

/** The data file once the rows of `sections` have replaced theirs in `old`. Targets are those of the catalogue. */
export function updated(old, sections, catalogue) {
  const fresh = sections.flatMap(({ title, conditions, rows }) =>
    rows.map((row) => ({ ...row, section: title, conditions })),
  );
  const known = [...fresh, ...rowsOf(old)];
  const rows = catalogue.flatMap(({ title, rows: listed }) =>
    listed.flatMap(({ group, subject, wanted, skipped }) => {
      // A program that is not installed has no version in its subject.
      const isSame = (other) => (skipped === undefined ? other === subject : other.startsWith(subject));
      const row = known.find((each) => each.section === title && each.group === group && isSame(each.subject));
      return row === undefined ? [] : [{ ...row, wanted }];
    }),
  );
  const lineOf = (row) => Object.keys(COLUMNS).map((field) => row[field] ?? '');
  return [COLUMNS, ...rows].map((row) => `${lineOf(row).join('\t')}\n`).join('');
}

/** The table of the page, and the machines and days of its rows. */
export function summaryOf(data) {
  const rows = rowsOf(data);
  const shown = SELECTION.flatMap((entry) => {
    const row = rows.find((each) => selects(entry, each.section, each));
    return row === undefined ? [] : [{ ...row, label: entry[0] }];
  });
  const distinct = (pick) => [...new Set(shown.flatMap(({ conditions }) => pick(conditions) ?? []))];
  const machines = distinct((conditions) => conditions.split('; ').slice(0, 2).join('; '));
  const days = distinct((conditions) => /\d{4}-\d\d-\d\d/.exec(conditions)?.[0]).sort();
  const when = days.length > 1 ? `from ${days[0]} to ${days.at(-1)}` : `on ${days[0]}`;
  const cellsOf = ({ label, rate, conditions, ofBaseline, wanted, onOtherNode }) => [
    label,
    conditions.includes('busy') ? `${rate} (busy machine)` : rate,
    ofBaseline,
    /[\d.]+ ×(?= the baseline)/.exec(wanted)?.[0],
    onOtherNode,
  ];
  return [
    '| Task | Speed | Against the baseline | Target | On a newer Node |\n| --- | --- | --- | --- | --- |',
    ...shown.map((row) => `| ${cellsOf(row).join(' | ')} |`),
    `\nMeasured ${when} (${machines.join(', and ')}).`,
  ].join('\n');
}

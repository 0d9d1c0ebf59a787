/** The generated parts of the manual: the scores, the misses, and the data file with all values. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { markdownTable } from '../markdown-table.ts';
import { projectRoot } from '../project-root.ts';
import { replaceBlock } from '../replace-block.ts';
import { tabSeparated } from '../tab-separated.ts';
import { asStated, asWritten, type Case } from './cases.ts';
import { isHit } from './hit.ts';
import { KNOWN_MISSES } from './known-misses.ts';
import { FURTHER_CLIENTS, MEASUREMENTS, type Measurement } from './measurements.ts';
import { METRICS } from './metrics.ts';
import { type Predictions, RECORDED_FILE, recordedText } from './recorded.ts';

const PAGE = 'docs/real-systems.md';
const GROUPS: readonly (readonly [title: string, measurements: readonly Measurement[]])[] = [
  ['Measurements', MEASUREMENTS],
  ['Further clients of etcd', FURTHER_CLIENTS],
];

const short = (value: number): string => String(Number(value.toPrecision(3)));

const marked = (value: number, real: number): string => `${short(value)}${isHit(value, real) ? '' : ', a miss'}`;

const hits = ({ name, measurement }: Case, predictions: Predictions): boolean =>
  isHit(predictions[name].mean, measurement.real);

const score = (verdicts: readonly boolean[]): string =>
  verdicts.length === 0 ? '' : `${verdicts.filter(Boolean).length} of ${verdicts.length}`;

const statedKey = ({ stated = {} }: Measurement): string =>
  Object.entries(stated)
    .map(([path, value]) => {
      const text = stringify(value, { collectionStyle: 'flow', flowCollectionPadding: false }).trim();
      return `\`${path}: ${text}\``;
    })
    .join(', ');

export const scores = (predictions: Predictions): string =>
  markdownTable(
    ['Rows', 'Hits as written', 'Hits with the stated key', 'Hits of version 0.8.0, before measuring'],
    GROUPS.map(([title, some]) => [
      title,
      score(some.map((each) => hits(asWritten(each), predictions))),
      some.some(({ stated }) => stated) ? score(some.map((each) => hits(asStated(each), predictions))) : '',
      score(some.flatMap(({ blind, real }) => (blind === undefined ? [] : [isHit(blind, real)]))),
    ]),
  );

const VALUE_COLUMNS = ['Row', 'Metric', 'Real', 'As written', 'With the stated key'];

function valuesOf(measurement: Measurement, predictions: Predictions): string[] {
  const { id, metric, real, stated } = measurement;
  const predicted = ({ name }: Case): string => marked(predictions[name].mean, real);
  const withKey = stated === undefined ? '' : predicted(asStated(measurement));
  return [id, METRICS[metric].label, short(real), predicted(asWritten(measurement)), withKey];
}

/** The rows that a stated key turns into hits, and the rows that stay misses. */
function misses(predictions: Predictions): Record<'mended' | 'remaining', string> {
  const all = GROUPS.flatMap(([, some]) => some);
  const remaining = all.filter((each) => !hits(asStated(each), predictions));
  const mended = all.filter((each) => !hits(asWritten(each), predictions) && !remaining.includes(each));
  const causeOf = (each: Measurement): string => KNOWN_MISSES[asStated(each).name] ?? 'Not examined yet.';
  return {
    mended: markdownTable(
      [...VALUE_COLUMNS, 'Key'],
      mended.map((each) => [...valuesOf(each, predictions), statedKey(each)]),
    ),
    remaining: markdownTable(
      [...VALUE_COLUMNS, 'Cause'],
      remaining.map((each) => [...valuesOf(each, predictions), causeOf(each)]),
    ),
  };
}

function allValues(predictions: Predictions): string {
  const rows = GROUPS.flatMap(([title, some]) =>
    some.map((each) => {
      const blind = each.blind === undefined ? '' : marked(each.blind, each.real);
      return [title, ...valuesOf(each, predictions), statedKey(each), blind];
    }),
  );
  return tabSeparated([['Group', ...VALUE_COLUMNS, 'Key', 'Version 0.8.0, before measuring'], ...rows]);
}

/** The recorded values, the page and its table, by their paths in the project. */
export function filesOf(predictions: Predictions): (readonly [path: string, text: string])[] {
  const page = Object.entries({ scores: scores(predictions), ...misses(predictions) }).reduce(
    (text, [name, block]) => replaceBlock(text, `drivers-${name}`, block),
    readFileSync(join(projectRoot(), PAGE), 'utf8'),
  );
  return [
    [RECORDED_FILE, recordedText(predictions)],
    [PAGE, page],
    ['docs/validation/drivers.tsv', allValues(predictions)],
  ];
}

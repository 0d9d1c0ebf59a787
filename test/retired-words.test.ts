/** Text that users read uses the field's standard terms, and not the project's former private vocabulary. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseAst } from 'rolldown/parseAst';
import { Visitor } from 'rolldown/utils';
import { describe, expect, it } from 'vitest';
import { PROJECT } from './cli/fivenines.ts';

/** Each retired word, and what to write instead. */
const RETIRED: readonly (readonly [RegExp, string])[] = [
  [/\bfigures?\b(?! \d)/i, 'metric, value, chart'],
  [/\bcalendar\b/i, 'simulated time'],
  [/\bat rest\b|\bskipping rest\b/i, 'idle'],
  [/\b(leaps?|leapt|hush(es|ed)?|lulls?)\b(?! second)/i, 'fast-forward, idle skip, drain'],
  [/\bcredited\b/i, 'extrapolated'],
  [/\b(motifs?|troubles?)\b/i, 'fault pattern, fault'],
  [/\b(strikes?|struck|striking)\b/i, 'inject'],
  [/\b(bears?|borne|bearing)\b/i, 'tolerate'],
  [/\bpatience\b/i, 'timeout'],
  [/(?<!half-)\b(life|lives)\b(?! cycle)/i, 'incarnation'],
  [/\boperator['’]s orders?\b|\borders (of|to) (an|the) operator/i, 'admin operation'],
  [/\b(owes?|owed)\b/i, 'must satisfy, is required'],
  [/\b(held|holds?) (\w+ )?against\b|\bheld to\b/i, 'checked against'],
  [/\bunder way\b/i, 'in flight, in progress'],
  [/\b(story|stories)\b/i, 'annotated trace'],
  [/\bluck\b/i, 'random numbers, reseed'],
  [/(?<!['’]s |power |-)\blaws?\b/i, 'conformance test'],
  [/\b(truth|zoo)\b/i, 'validation, mutation benchmark'],
  [/\bdeeds?\b|\bfutures\b|\b(another|one|this|that|a) future\b(?! \w)/i, 'action, branch'],
  [/\b(reels?|camera)\b/i, 'trace segment, recorder'],
  [/\bfloors?\b/i, 'layer, minimum'],
  [/\bunspoken\b/i, 'default'],
  [/\b(told|tells?) (\w+ )?apart\b/i, 'significantly different'],
  [/\b(somebody|nobody|whoever|everybody|anybody)\b/i, 'the subject: node, client, operator'],
];

/** Code spans, link targets, paths, tags and script names may keep a retired word, because programs depend on them. */
const withoutNames = (text: string): string =>
  text.replace(/`[^`\n]*`|\]\([^)]*\)|<\/?\w[^>]*>|\S*\w[/:.#]\w\S*|\w+-\w+\.\w+/g, ' ');

const ANY_RETIRED = new RegExp(RETIRED.map(([{ source }]) => source).join('|'), 'i');

const retiredIn = (text: string): string[] => {
  const prose = withoutNames(text).replace(/\s+/g, ' ');
  if (!ANY_RETIRED.test(prose)) return [];
  return RETIRED.flatMap(([pattern, instead]) =>
    [...prose.matchAll(new RegExp(pattern, 'gi'))].map(
      ({ 0: word, index }) => `"${word}" (write: ${instead}) in "${prose.slice(Math.max(0, index - 30), index + 40)}"`,
    ),
  );
};

const filesIn = (folder: string, pattern: RegExp): string[] =>
  readdirSync(join(PROJECT, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => pattern.test(name) && !/node_modules|(^|\/)dist\//.test(name))
    .map((name) => `${folder}/${name}`);
const read = (file: string): string => readFileSync(join(PROJECT, file), 'utf8');

/** Style sheets, scripts, chart expressions, names of random streams, and a stored value of campaign.json. */
const NOT_PROSE = /\{\s*[\w-]+: ?[^{}]*;|\) => |floor\(|' \+ |^\/|^under way$/;

/** The string literals of a module that have several words. Single words are names. */
function phrasesOf(file: string): string[] {
  const phrases: string[] = [];
  new Visitor({
    Literal: ({ value }) => typeof value === 'string' && phrases.push(value),
    TemplateLiteral: ({ quasis }) => phrases.push(quasis.map(({ value }) => value.raw).join('X')),
  }).visit(parseAst(read(file), { lang: 'ts' }));
  return phrases.filter((text) => /\S \S/.test(text) && !NOT_PROSE.test(text));
}

const found = (files: readonly string[], textsOf: (file: string) => string[]): string[] =>
  files.flatMap((file) => textsOf(file).flatMap((text) => retiredIn(text).map((hit) => `${file}: ${hit}`)));

describe('retired words', () => {
  it('are recognised, but not in names', () => {
    expect(retiredIn('The others are credited while the cluster is at\nrest.')).toHaveLength(2);
    expect(retiredIn('See [validation](truth.md), `laws.test.ts`, Figure 2 and Little’s law.')).toEqual([]);
  });

  it('are not in the manual, the examples or the shipped scenarios', () => {
    const files = [
      ...['README.md', 'ARCHITECTURE.md', 'CONTRIBUTING.md', 'CHANGELOG.md'],
      ...['docs', 'examples', 'scenarios'].flatMap((folder) => filesIn(folder, /\.(md|yaml)$/)),
    ];
    expect(files.length).toBeGreaterThan(100);
    expect(found(files, (file) => [read(file)])).toEqual([]);
  });

  it('are not in the messages and descriptions of the source', () => {
    const phrases = new Map(filesIn('src', /\.ts$/).map((file) => [file, phrasesOf(file)]));
    expect([...phrases.values()].flat().length).toBeGreaterThan(3000);
    expect(found([...phrases.keys()], (file) => phrases.get(file) ?? [])).toEqual([]);
  });
});

/** Docs, messages and comments use the field's standard terms, and not the project's former private vocabulary. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ParseResult, parseSync, Visitor } from 'rolldown/utils';
import { beforeAll, describe, expect, it } from 'vitest';
import { PROJECT } from './cli/fivenines.ts';

/** Each retired word, and what to write instead. */
const RETIRED: readonly (readonly [RegExp, string])[] = [
  [/\bfigures?\b(?! \d)/i, 'metric, value, chart'],
  [/(?<!Gregorian )\bcalendar\b/i, 'simulated time'],
  [/\bat rest\b|\bskipping rest\b/i, 'idle'],
  [/\b(leaps?|leapt|hush(es|ed)?|lulls?)\b(?! (second|day|year))/i, 'fast-forward, idle skip, drain'],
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
  [/(?<!['’]s |power |-)\blaws?\b(?!, "Simulation Modeling)/i, 'conformance test'],
  [/\b(truth|zoo)\b/i, 'validation, mutation benchmark'],
  [/\bdeeds?\b|\bfutures\b|\b(another|one|this|that|a) future\b(?! \w)/i, 'action, branch'],
  [/\b(reels?|camera)\b/i, 'trace segment, recorder'],
  [/\bfloors?\b/i, 'layer, minimum'],
  [/\bunspoken\b/i, 'default'],
  [/\b(told|tells?) (\w+ )?apart\b/i, 'significantly different'],
  [/\b(somebody|nobody|whoever|whomever|everybody|anybody)\b/i, 'the subject: node, client, operator'],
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

interface Module {
  readonly source: string;
  readonly parsed: ParseResult;
}

const parse = (file: string, source = read(file)): Module => ({ source, parsed: parseSync(file, source) });

/** A cheap text search, because loading the syntax trees of all modules takes seconds. It also matches identifiers. */
const mayHaveRetiredWords = ({ source }: Module): boolean =>
  ANY_RETIRED.test(source.replace(/\\[nt]/g, ' ').replace(/\$\{[^{}'"`]*\}/g, 'X'));

/** The string literals of a module that have several words. Single words are names. */
function phrasesOf({ source, parsed }: Module): string[] {
  // The usual words of a key are what users write, and no text of the project.
  const isUsualWords = (start: number): boolean => /knownAs[(:]\s*$/.test(source.slice(Math.max(0, start - 30), start));
  const phrases: string[] = [];
  new Visitor({
    Literal: ({ value, start }) => typeof value === 'string' && !isUsualWords(start) && phrases.push(value),
    TemplateLiteral: ({ quasis }) => phrases.push(quasis.map(({ value }) => value.raw).join('X')),
  }).visit(parsed.program);
  return phrases.filter((text) => /\S \S/.test(text) && !NOT_PROSE.test(text));
}

/** The comments of a module, without their markers. Consecutive `//` lines are one comment. */
function commentsOf({ source, parsed }: Module): string[] {
  const texts: string[] = [];
  let lineEnd: number | undefined;
  for (const { type, value, start, end } of parsed.comments) {
    const continues = type === 'Line' && lineEnd !== undefined && /^\n *$/.test(source.slice(lineEnd, start));
    if (continues) texts[texts.length - 1] += value;
    else texts.push(value.replace(/^[ \t]*\*/gm, '').trim());
    lineEnd = type === 'Line' ? end : undefined;
  }
  return texts;
}

/** A comment such as "Of the last entry." has dropped its subject. */
const lacksSubject = (comment: string): boolean => comment.startsWith('Of ');

const found = (files: readonly string[], textsOf: (file: string) => string[]): string[] =>
  files.flatMap((file) => textsOf(file).flatMap((text) => retiredIn(text).map((hit) => `${file}: ${hit}`)));

describe('retired words', () => {
  it('are recognised, but not in names', () => {
    expect(retiredIn('The others are credited while the cluster is at\nrest.')).toHaveLength(2);
    expect(retiredIn('See [validation](validation.md), `conformance.test.ts`, Figure 2 and Little’s law.')).toEqual([]);
  });

  it('are not in the manual, the examples or the shipped scenarios', () => {
    const files = [
      ...['README.md', 'ARCHITECTURE.md', 'CONTRIBUTING.md', 'CHANGELOG.md'],
      ...['docs', 'examples', 'scenarios'].flatMap((folder) => filesIn(folder, /\.(md|yaml)$/)),
    ];
    expect(files.length).toBeGreaterThan(100);
    expect(found(files, (file) => [read(file)])).toEqual([]);
  });

  it('are recognised in strings, and in comments across lines', () => {
    const example = parse(
      'example.ts',
      "/**\n * Of what is under\n * way.\n */\nsay('Stop.\\nNobody leads');\n// It is at\n// rest.",
    );
    expect(mayHaveRetiredWords(parse('example.ts', "say('Stop.\\nNobody leads');"))).toBe(true);
    expect(phrasesOf(example).flatMap(retiredIn)).toHaveLength(1);
    expect(commentsOf(example).map((comment) => retiredIn(comment).length)).toEqual([1, 1]);
    expect(commentsOf(example).map(lacksSubject)).toEqual([true, false]);
  });

  it('are not in the titles of tests', () => {
    const titlesOf = (file: string): string[] =>
      [...read(file).matchAll(/(?:\b(?:it|describe)|\))\(\s*(['`])(.*?)\1,\s/g)].map(([, , title]) =>
        title.replace(/\$\w+/g, 'X'),
      );
    const files = filesIn('test', /\.test\.ts$/);
    expect(files.flatMap(titlesOf).length).toBeGreaterThan(4000);
    expect(found(files, titlesOf)).toEqual([]);
  });

  describe('in the source', () => {
    const files = filesIn('src', /\.(ts|mjs)$/);
    const modules = new Map<string, Module>();
    beforeAll(() => {
      for (const file of files) modules.set(file, parse(file));
    });

    it('are not in messages and descriptions', () => {
      const suspects = files.filter((file) => mayHaveRetiredWords(modules.get(file)!));
      expect(files.length).toBeGreaterThan(1000);
      expect(found(suspects, (file) => phrasesOf(modules.get(file)!))).toEqual([]);
    });

    it('are not in comments, which also name their subject', () => {
      const comments = new Map(files.map((file) => [file, commentsOf(modules.get(file)!)]));
      const all = [...comments.values()].flat();
      expect(all.length).toBeGreaterThan(10_000);
      expect(found(files, (file) => comments.get(file)!)).toEqual([]);
      expect(all.filter(lacksSubject)).toEqual([]);
    });
  });
});

/** Recursive descent over the grammar in `target.ts`. Names are checked at once, so that no typing error waits a year. */
import { nearestName } from '../../core/nearest-name.ts';
import { suggestTarget } from './suggest-target.ts';
import type { Level, ParsedTarget, PlaceLevel, Scope, Target, TargetVocabulary } from './target.ts';
import { targetMessages } from './target-messages.ts';

interface Token {
  readonly text: string;
  readonly offset: number;
}

/** The input and the index of the next token. Each `parse…` function consumes the tokens that it recognises. */
interface Cursor {
  readonly text: string;
  readonly vocabulary: TargetVocabulary;
  readonly tokens: readonly Token[];
  position: number;
}

type Unparsed = Extract<ParsedTarget, { ok: false }>;
/** A part of the tree, or where and why there is none. */
type ParsedPart<T> = { readonly ok: true; readonly value: T } | Unparsed;

const LEVELS: Readonly<Record<string, Level>> = {
  node: 'node',
  nodes: 'node',
  zone: 'zone',
  zones: 'zone',
  rack: 'rack',
  racks: 'rack',
  region: 'region',
  regions: 'region',
};
const OPENINGS = ['all', 'rest', 'each', 'zone', 'rack', 'region', 'leader', 'followers', 'nodes'];
const ANY_LEVEL = '"node", "zone", "rack" or "region"';

const tokensOf = (text: string): Token[] =>
  [...text.matchAll(/,|[^\s,]+/g)].map((match) => ({ text: match[0], offset: match.index }));

const value = <T>(result: T): ParsedPart<T> => ({ ok: true, value: result });

export function parseTarget(text: string, vocabulary: TargetVocabulary): ParsedTarget {
  const parsed = parseUnion(text, vocabulary);
  const meant = parsed.ok
    ? undefined
    : suggestTarget(
        tokensOf(text).map((token) => token.text),
        vocabulary,
      );
  return parsed.ok || meant === undefined ? parsed : { ...parsed, message: targetMessages.otherWords(text, meant) };
}

function parseUnion(text: string, vocabulary: TargetVocabulary): ParsedTarget {
  const cursor: Cursor = { text, vocabulary, tokens: tokensOf(text), position: 0 };
  if (cursor.tokens.length === 0) return { ok: false, offset: 0, length: 1, message: targetMessages.empty };
  const parts: Target[] = [];
  for (;;) {
    const first = cursor.tokens[cursor.position];
    const parsed = parsePart(cursor);
    if (!parsed.ok) return parsed;
    parts.push(parsed.value);
    const separated = peek(cursor) === ',' || peek(cursor) === 'and';
    const lonely = parsed.value.type === 'rest' || parsed.value.type === 'each';
    if (lonely && (separated || parts.length > 1)) return problemAt(first, targetMessages.alone(first.text));
    if (cursor.position === cursor.tokens.length) break;
    if (!separated) return problemHere(cursor, '"and", "," or the end');
    cursor.position++;
  }
  return { ok: true, target: parts.length === 1 ? parts[0] : { type: 'union', parts } };
}

const peek = (cursor: Cursor): string | undefined => cursor.tokens[cursor.position]?.text;

const problemAt = (token: Token, message: string): Unparsed => ({
  ok: false,
  offset: token.offset,
  length: token.text.length,
  message,
});

function problemHere(cursor: Cursor, expected: string): Unparsed {
  const token = cursor.tokens[cursor.position];
  if (token !== undefined) return problemAt(token, targetMessages.expected(token.text, expected));
  return { ok: false, offset: cursor.text.length, length: 1, message: targetMessages.unfinished(expected) };
}

function parseKeyword(cursor: Cursor, ...words: readonly string[]): ParsedPart<string> {
  const found = peek(cursor);
  if (found === undefined || !words.includes(found)) {
    return problemHere(cursor, words.map((expected) => `"${expected}"`).join(' or '));
  }
  cursor.position++;
  return value(found);
}

function parseName(cursor: Cursor, what: string, known: readonly string[]): ParsedPart<string> {
  const token = cursor.tokens[cursor.position];
  if (token === undefined || token.text === ',') return problemHere(cursor, `the name of a ${what}`);
  if (!known.includes(token.text)) return problemAt(token, targetMessages.unknown(what, token.text, known));
  cursor.position++;
  return value(token.text);
}

const parsePlaceName = (cursor: Cursor, level: PlaceLevel): ParsedPart<string> =>
  parseName(cursor, level, cursor.vocabulary[`${level}s`]);

function parseServiceAfterOf(cursor: Cursor): ParsedPart<string> {
  const of = parseKeyword(cursor, 'of');
  return of.ok ? parseName(cursor, 'service', cursor.vocabulary.services) : of;
}

function parsePlace(cursor: Cursor): ParsedPart<{ type: 'place'; level: PlaceLevel; name: string }> {
  const level = parseKeyword(cursor, 'zone', 'rack', 'region');
  if (!level.ok) return level;
  const named = parsePlaceName(cursor, level.value as PlaceLevel);
  return named.ok ? value({ type: 'place', level: level.value as PlaceLevel, name: named.value }) : named;
}

function parseLevelAndScope(cursor: Cursor): ParsedPart<{ level: Level; scope?: Scope }> {
  const level = LEVELS[peek(cursor) ?? ''];
  if (level === undefined) return problemHere(cursor, ANY_LEVEL);
  cursor.position++;
  if (peek(cursor) === 'in') {
    cursor.position++;
    const scope = parsePlace(cursor);
    return scope.ok ? value({ level, scope: scope.value }) : scope;
  }
  if (peek(cursor) === 'of') {
    const service = parseServiceAfterOf(cursor);
    return service.ok ? value({ level, scope: { type: 'service', service: service.value } }) : service;
  }
  return value({ level });
}

function parseRandom(cursor: Cursor, count: number): ParsedPart<Target> {
  const rest = parseLevelAndScope(cursor);
  return rest.ok ? value({ type: 'random', count, ...rest.value }) : rest;
}

function parseOfService(cursor: Cursor, build: (service: string) => Target): ParsedPart<Target> {
  const service = parseServiceAfterOf(cursor);
  return service.ok ? value(build(service.value)) : service;
}

function parseCounted(cursor: Cursor): ParsedPart<Target> {
  const token = cursor.tokens[cursor.position++];
  const count = Number(token.text);
  if (count < 1) return problemAt(token, targetMessages.count(token.text));
  const next = parseKeyword(cursor, 'random', 'followers');
  if (!next.ok) return next;
  return next.value === 'random'
    ? parseRandom(cursor, count)
    : parseOfService(cursor, (service) => ({ type: 'followers', service, count }));
}

function parseArticle(cursor: Cursor): ParsedPart<Target> {
  cursor.position++;
  const next = parseKeyword(cursor, 'random', 'follower', 'minority', 'majority', 'server', 'spare');
  if (!next.ok) return next;
  if (next.value === 'random') return parseRandom(cursor, 1);
  if (next.value === 'follower') return parseOfService(cursor, (service) => ({ type: 'followers', service, count: 1 }));
  const type = next.value;
  if (type === 'server' || type === 'spare') return parseOfService(cursor, (service) => ({ type, service }));
  return parseOfService(cursor, (service) => ({ type: 'share', service, size: next.value as 'minority' | 'majority' }));
}

function parseNode(cursor: Cursor): ParsedPart<Target> {
  const token = cursor.tokens[cursor.position];
  if (cursor.vocabulary.nodes.includes(token.text) || cursor.vocabulary.clients?.includes(token.text)) {
    cursor.position++;
    return value({ type: 'node', name: token.text });
  }
  for (const level of ['zone', 'rack', 'region'] as const) {
    if (cursor.vocabulary[`${level}s`].includes(token.text)) {
      return problemAt(token, targetMessages.meant(token.text, `${level} ${token.text}`));
    }
  }
  if (cursor.vocabulary.services.includes(token.text)) {
    return problemAt(token, targetMessages.meant(token.text, `nodes of ${token.text}`));
  }
  const client = cursor.vocabulary.clients?.find((machine) => machine.split('@')[0] === token.text);
  if (client !== undefined) return problemAt(token, targetMessages.meant(token.text, client));
  const opening = nearestName(token.text, OPENINGS);
  const known = opening === undefined ? cursor.vocabulary.nodes : [...cursor.vocabulary.nodes, opening];
  return problemAt(token, targetMessages.unknown('node', token.text, known));
}

function parsePart(cursor: Cursor): ParsedPart<Target> {
  const found = peek(cursor);
  if (found === undefined || found === ',' || found === 'and') return problemHere(cursor, targetMessages.forms);
  if (/^-?\d+$/.test(found)) return parseCounted(cursor);
  switch (found) {
    case 'a':
      return parseArticle(cursor);
    case 'zone':
    case 'rack':
    case 'region':
      return parsePlace(cursor);
    case 'rest':
      cursor.position++;
      return value({ type: 'rest' });
    case 'each': {
      cursor.position++;
      const rest = parseLevelAndScope(cursor);
      return rest.ok ? value({ type: 'each', ...rest.value }) : rest;
    }
    case 'all': {
      cursor.position++;
      const nodes = parseKeyword(cursor, 'nodes');
      return nodes.ok ? value({ type: 'all' }) : nodes;
    }
    case 'nodes':
      cursor.position++;
      return parseOfService(cursor, (service) => ({ type: 'replicas', service }));
    case 'leader':
      cursor.position++;
      return parseOfService(cursor, (service) => ({ type: 'leader', service }));
    case 'followers':
      cursor.position++;
      return parseOfService(cursor, (service) => ({ type: 'followers', service, count: 'all' }));
    default:
      return parseNode(cursor);
  }
}

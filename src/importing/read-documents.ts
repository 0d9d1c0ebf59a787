/** YAML or JSON text to documents. The parser's own messages and excerpts are not passed on, because they may quote a secret. */
import { type Document, isCollection, isNode, isScalar, LineCounter, parseAllDocuments, visit } from 'yaml';
import { HELM_ADVICE } from '../scenario/foreign-format.ts';
import { ImportError, printable } from './import-error.ts';
import { InputField } from './input-field.ts';

export interface InputFile {
  readonly name: string;
  readonly text: string;
}

const SYNTAX: Readonly<Record<string, string>> = {
  TAB_AS_INDENT: 'a tab is used for indentation',
  BAD_INDENT: 'the indentation is wrong, or a bracket is not closed',
  MISSING_CHAR: 'a quote, bracket, colon or comma is missing',
  MULTILINE_IMPLICIT_KEY:
    'this line is not "key: value". Look for a missing colon, a no-break space, a ``` fence or a // comment',
  BAD_SCALAR_START: 'a value that starts with @, % or ` needs quotes, and a ``` fence must be removed',
  BLOCK_AS_IMPLICIT_KEY: 'the indentation is wrong, or a value with ": " needs quotes',
};
const ALIASES_MAX = 5000;

/** `{{ .Values.x }}` is valid YAML: a mapping whose key is a mapping. */
function hasTemplateAction(document: Document): boolean {
  let found = false;
  visit(document, {
    Pair(_, { key }) {
      found ||= isCollection(key);
    },
  });
  return found;
}

/** Files that may name hosts. Manifests of packages name libraries instead. */
export const CONFIGURATION_FILE =
  /(?<!package|composer|tsconfig|lock|compose|pyproject|Cargo)\.(conf|cfg|template|tmpl|ya?ml|json|toml|properties|ini|vcl)$|Caddyfile$/;

/** Before a key: its value replaces that of an earlier Compose file. */
export const REPLACES = '!replace ';

/** Tags are lost in plain data, so Compose's `!reset` and `!override` become keys beside theirs. A reset key is removed. */
function markReplacements(document: Document): void {
  visit(document, {
    Map(_, map) {
      map.items = map.items.flatMap((pair) => {
        const tag = isNode(pair.value) ? pair.value.tag : undefined;
        if ((tag !== '!reset' && tag !== '!override') || !isScalar(pair.key)) return [pair];
        const mark = document.createPair(`${REPLACES}${pair.key.value}`, true);
        return tag === '!reset' ? [mark] : [mark, pair];
      });
    },
  });
}

export const unrenderedTemplate = (file: string): ImportError =>
  new ImportError(`${printable(file, 200)} is an unrendered Helm template. ${HELM_ADVICE}`);

/** Without empty documents. Throws an ImportError. */
export function readDocuments({ name, text }: InputFile): InputField[] {
  const file = printable(name, 200);
  const lineCounter = new LineCounter();
  const options = { lineCounter, logLevel: 'silent', prettyErrors: false, uniqueKeys: false, merge: false } as const;
  const normal = text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  return parseAllDocuments(normal, options).flatMap((document) => {
    const [error] = document.errors;
    const isTemplate =
      error === undefined
        ? hasTemplateAction(document)
        : /\{\{[-\s]*[.$a-z/]/.test(normal.slice(document.range[0], document.range[2] + 200));
    if (isTemplate && normal.includes('{{')) throw unrenderedTemplate(name);
    if (error !== undefined) {
      const { line, col } = lineCounter.linePos(error.pos[0]);
      const reason = SYNTAX[error.code] ?? error.code.toLowerCase().replaceAll('_', ' ');
      throw new ImportError(
        `${file}:${line}:${col}: invalid YAML: ${reason}. The line is not shown, as it may hold a secret`,
      );
    }
    const { line } = lineCounter.linePos(document.contents?.range[0] ?? 0);
    if (/!(reset|override)/.test(normal)) markReplacements(document);
    try {
      const root = new InputField(document.toJS({ mapAsMap: true, maxAliasCount: ALIASES_MAX }), `${file}:${line}`);
      return root.exists ? [root] : [];
    } catch {
      throw new ImportError(
        `${file}:${line}: this document has an alias (*name) without an anchor, or too many aliases. Quote values that begin with *`,
      );
    }
  });
}

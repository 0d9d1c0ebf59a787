/** Reads the configuration files of products, each once, and keeps only the settings that their product declares. */
import { formatBytes } from '../../core/units/format-quantity.ts';
import { type Product, SettingsError, type SettingsSection } from '../../products/product.ts';
import { isSafePath, type ReadFile, UnreadableRest } from '../files/scenario-source.ts';
import type { Reporter } from '../problems/reporter.ts';
import { type Span, sourceText } from '../problems/source-text.ts';
import type { ScalarNode } from '../yaml/tree.ts';
import { productMessages } from './messages.ts';

const LENGTH_MAX = 4 * 1024 * 1024;
/** Begins an extract. JSON follows: the sections by the name of the product. */
const EXTRACT = '# Settings extracted by fivenines\n';

type SectionsByProduct = Record<string, readonly SettingsSection[]>;

/** A line of a configuration file. Messages show `shown` in place of its text, which may hold a secret. */
export const lineSpan = (path: string, line: number, shown = ''): Span => ({
  source: { ...sourceText(path, shown), firstLine: line },
  start: 0,
  end: shown.length,
});

export class SettingsFiles {
  private readonly readFile: ReadFile | undefined;
  private readonly byPath = new Map<string, SectionsByProduct>();

  constructor(readFile: ReadFile | undefined) {
    this.readFile = readFile;
  }

  /** Undefined after reporting why the file cannot be read. */
  sections(product: Product, file: ScalarNode, reporter: Reporter): readonly SettingsSection[] | undefined {
    const path = file.text;
    const known = this.byPath.get(path) ?? {};
    if (Object.hasOwn(known, product.name)) return known[product.name];
    const text = this.textOf(file, reporter);
    if (text === undefined) return undefined;
    try {
      refuseColourCodes(text);
      const sections = text.startsWith(EXTRACT)
        ? JSON.parse(text.slice(EXTRACT.length))[product.name]
        : product.read(text);
      const declared = sections.map((section: SettingsSection) => onlyDeclared(product, section));
      if (declared.length === 0) throw new SettingsError(`it has no ${product.section ?? 'settings'}`);
      this.byPath.set(path, { ...known, [product.name]: declared });
      return declared;
    } catch (error) {
      // The message of any other error, such as that of a parser, may quote the file.
      const { message, line } = error instanceof SettingsError ? error : new SettingsError('it is malformed');
      return reporter.report(lineSpan(path, line ?? 1), productMessages.malformed(product.name, message));
    }
  }

  /** By path: a text without secrets that can stand in for each file that has been read. */
  extracts(): ReadonlyMap<string, string> {
    return new Map([...this.byPath].map(([path, sections]) => [path, EXTRACT + JSON.stringify(sections)]));
  }

  private textOf(file: ScalarNode, reporter: Reporter): string | undefined {
    const refuse = (why: string): undefined => void reporter.report(file, productMessages.unreadable(file.text, why));
    if (!isSafePath(file.text)) return void reporter.report(file, productMessages.unsafePath());
    const read = this.readFile?.(file.text) ?? {
      ok: false,
      message: 'cannot be read here: write the settings as a mapping',
    };
    if (!read.ok) return refuse(read.message);
    let text = '';
    try {
      for (const piece of 'text' in read ? [read.text] : read.pieces) {
        text += piece;
        if (text.length > LENGTH_MAX) return refuse(`is larger than the size limit of ${formatBytes(LENGTH_MAX)}`);
      }
    } catch (error) {
      if (error instanceof UnreadableRest) return refuse(error.message);
      throw error;
    }
    return text.replace(/^\uFEFF/, '').replace(/\r\n?/g, '\n');
  }
}

/** In text that was copied from a terminal they hide keywords, and the readers pass over keywords that they do not know. */
function refuseColourCodes(text: string): void {
  const at = text.indexOf('\u001b');
  if (at >= 0) throw new SettingsError('remove the colour codes of a terminal', text.slice(0, at).split('\n').length);
}

const onlyDeclared = ({ settings, notModelled = {} }: Product, section: SettingsSection): SettingsSection => ({
  name: section.name,
  settings: section.settings.flatMap(({ name, value, line }) => {
    if (Object.hasOwn(settings, name)) return [{ name, value, line }];
    return Object.hasOwn(notModelled, name) ? [{ name, value: '', line }] : [];
  }),
});

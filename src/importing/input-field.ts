/** A place in a parsed YAML document, with typed readers. A missing place is a field too, so that paths can be chained. */
import { ImportError } from './import-error.ts';

type Mapping = ReadonlyMap<unknown, unknown>;

const merged = new WeakMap<Mapping, Mapping>();

/** Resolves merge keys (`<<`) once for each mapping. The YAML library would expand them at every use, which is exponential. */
function withMerges(mapping: Mapping, depth = 0): Mapping {
  if (!mapping.has('<<') || depth > 100) return mapping;
  const known = merged.get(mapping);
  if (known !== undefined) return known;
  const all = new Map(mapping);
  all.delete('<<');
  merged.set(mapping, all);
  for (const source of [mapping.get('<<')].flat()) {
    if (!(source instanceof Map)) continue;
    for (const [key, value] of withMerges(source, depth + 1)) if (!all.has(key)) all.set(key, value);
  }
  return all;
}

export class InputField {
  private readonly raw: unknown;
  /** The file and the object, for messages. */
  readonly where: string;
  /** Made of the keys that the code asked for, never of keys from the input. */
  readonly path: string;

  constructor(raw: unknown, where: string, path = '') {
    this.raw = raw instanceof Map ? withMerges(raw) : raw;
    this.where = where;
    this.path = path;
  }

  get exists(): boolean {
    return this.raw !== undefined && this.raw !== null;
  }

  get isMapping(): boolean {
    return this.raw instanceof Map;
  }

  /** The same value as the root of an object that messages call `object`. */
  named(object: string): InputField {
    return new InputField(this.raw, `${this.where}: ${object}`);
  }

  /** `path` has dots between its keys. */
  at(path: string): InputField {
    let raw = this.raw;
    for (const key of path.split('.')) raw = raw instanceof Map ? withMerges(raw).get(key) : undefined;
    return new InputField(raw, this.where, this.path === '' ? path : `${this.path}.${path}`);
  }

  items(): InputField[] {
    return Array.isArray(this.raw) ? this.raw.map((item) => new InputField(item, this.where, this.path)) : [];
  }

  entries(): [key: string, value: InputField][] {
    if (!(this.raw instanceof Map)) return [];
    return [...this.raw].map(([key, value]) => [
      typeof key === 'object' ? '' : String(key),
      new InputField(value, this.where, this.path),
    ]);
  }

  /** The text of a scalar; undefined for anything else. */
  text(): string | undefined {
    return this.exists && typeof this.raw !== 'object' ? String(this.raw) : undefined;
  }

  /** A scalar, or the scalars of a list. */
  texts(): string[] {
    return [this, ...this.items()].flatMap((each) => each.text() ?? []);
  }

  /** Undefined if it is missing, or set by a variable without a value. Throws an ImportError if `parse` returns undefined. */
  read<T>(expected: string, parse: (text: string) => T | undefined): T | undefined {
    if (!this.exists) return undefined;
    const text = (this.text() ?? '').trim();
    if (/^\$[{A-Za-z_]/.test(text)) return undefined;
    const value = parse(text);
    if (value === undefined) throw this.error(`must be ${expected}`);
    return value;
  }

  whole(most = 1e6): number | undefined {
    return this.read(`a whole number from 0 to ${most}`, (text) =>
      /^\d+$/.test(text) && Number(text) <= most ? Number(text) : undefined,
    );
  }

  error(problem: string): ImportError {
    return new ImportError(`${this.where}: ${this.path} ${problem}`);
  }
}

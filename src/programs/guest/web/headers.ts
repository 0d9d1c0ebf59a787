/** `Headers`. */
import { PairList } from './pair-list.ts';

export type HeadersInit = Iterable<readonly [string, string]> | Readonly<Record<string, string>>;

function keyOf(name: string): string {
  if (!/^[\w!#$%&'*+.^`|~-]+$/.test(name)) throw new TypeError(`Headers: "${name}" is an invalid header name.`);
  return String(name).toLowerCase();
}

function textOf(value: unknown): string {
  const text = String(value).trim();
  if (/[\0\r\n]/.test(text)) throw new TypeError(`Headers: "${text}" is an invalid header value.`);
  return text;
}

export class Headers extends PairList<string> {
  readonly #values = new Map<string, string[]>();

  constructor(init: HeadersInit = []) {
    super();
    for (const [name, value] of Symbol.iterator in init ? init : Object.entries(init)) this.append(name, value);
  }

  get [Symbol.toStringTag](): string {
    return 'Headers';
  }

  append(name: string, value: string): void {
    const key = keyOf(name);
    this.#values.set(key, [...(this.#values.get(key) ?? []), textOf(value)]);
  }

  set(name: string, value: string): void {
    this.#values.set(keyOf(name), [textOf(value)]);
  }

  get(name: string): string | null {
    const key = keyOf(name);
    return this.#values.get(key)?.join(key === 'cookie' ? '; ' : ', ') ?? null;
  }

  getSetCookie(): string[] {
    return [...(this.#values.get('set-cookie') ?? [])];
  }

  has(name: string): boolean {
    return this.#values.has(keyOf(name));
  }

  delete(name: string): void {
    this.#values.delete(keyOf(name));
  }

  entries(): IterableIterator<[string, string]> {
    const valuesOf = (name: string) => (name === 'set-cookie' ? this.getSetCookie() : [this.get(name) as string]);
    const names = [...this.#values.keys()].sort();
    return names.flatMap((name) => valuesOf(name).map((value): [string, string] => [name, value])).values();
  }
}

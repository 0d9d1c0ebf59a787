/** The names of operations without the ids in them: `GET /orders/17?page=2` is `GET /orders/{id}`. */

const ID = '{id}';
/** A position that takes more different words than this holds ids, such as names of users or products. */
const WORDS_MAX = 50;
const NAMES_MAX = 20_000;
const CACHED_MAX = 100_000;
const LENGTH_MAX = 200;

/** Short numbers within a word belong to it, as in `v1` and `oauth2`. */
const LIKE_ID =
  /^[\d{:<*'"]|[@=%]|(?:\d\D*){3}|^[A-Z\d]{8,}$|^(?!v\d)(?=\w{8,}$)(?:\D*\d+[a-z]){2}|^[a-f]{16,}$|^[\w-]{40,}$/;
const OF_PEOPLE = /\/(?:users|accounts|customers|profiles|members|tenants)\/$/i;
const NOT_A_PERSON = /^(?:me|self|current|login|logout|register|signup|search|list|new|create|update|delete)$/i;

export class OperationNames {
  /** By number. Words that later turned out to be ids are still in them: see `final`. */
  private readonly names: string[] = ['other'];
  private readonly numbers = new Map<string, number>();
  private readonly cache = new Map<string, number>();
  /** The words that have followed each beginning of a name. */
  private readonly following = new Map<string, Set<string>>();

  numberOf(raw: string): number {
    const cached = this.cache.get(raw);
    if (cached !== undefined) return cached;
    const bare = raw
      .slice(0, LENGTH_MAX)
      .replace(/\b[a-z]+:\/\/[^/\s]*/gi, '')
      .replace(/[?;].*|(?<=\/\S*)#.*/s, '')
      .trim();
    const name = this.collapse(bare, this.names.length < NAMES_MAX);
    if (!this.numbers.has(name) && this.names.length < NAMES_MAX) this.numbers.set(name, this.names.push(name) - 1);
    const number = this.numbers.get(name) ?? 0;
    if (this.cache.size >= CACHED_MAX) this.cache.clear();
    if (raw.length <= LENGTH_MAX) this.cache.set(raw, number);
    return number;
  }

  /** The names by number, after all spans were read. Several numbers may have the same name. */
  final(): string[] {
    return this.names.map((name) => this.collapse(name, false));
  }

  private collapse(name: string, learns: boolean): string {
    let done = '';
    for (const word of name.split(/([/\s])/)) {
      const isKept = word.length === 0 || /^[/\s]$/.test(word) || !this.isId(done, word, learns);
      done += isKept ? word : ID;
    }
    return done;
  }

  private isId(before: string, word: string, learns: boolean): boolean {
    if (before === '') return /^\d|@|\d{3}/.test(word);
    if (LIKE_ID.test(word) || (OF_PEOPLE.test(before) && !NOT_A_PERSON.test(word))) return true;
    const words = this.following.get(before) ?? new Set();
    if (learns && words.size <= WORDS_MAX) this.following.set(before, words.add(word));
    return words.size > WORDS_MAX;
  }
}

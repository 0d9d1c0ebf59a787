/** The iteration methods that `Headers` and `FormData` share. */
export abstract class PairList<Value> {
  abstract entries(): IterableIterator<[string, Value]>;

  keys(): IterableIterator<string> {
    return [...this].map(([name]) => name).values();
  }

  values(): IterableIterator<Value> {
    return [...this].map(([, value]) => value).values();
  }

  forEach(visit: (value: Value, name: string, list: this) => void, self?: unknown): void {
    for (const [name, value] of this) visit.call(self, value, name, this);
  }

  [Symbol.iterator](): IterableIterator<[string, Value]> {
    return this.entries();
  }
}

import { grown } from '../../../core/grown.ts';

/** A number for each entry of a cache, in an array that grows with the entries. */
export class EntryValues {
  private values = new Float64Array(16);

  /** The entry must have been set. */
  get(entry: number): number {
    return this.values[entry];
  }

  set(entry: number, value: number): void {
    if (entry >= this.values.length) this.values = grown(this.values, 2 * entry);
    this.values[entry] = value;
  }
}

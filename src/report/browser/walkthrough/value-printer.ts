/** Prints the values of a walkthrough, and marks what a step has changed in them. */
import { html, nothing, type TemplateResult } from 'lit-html';
import type { WalkthroughValue } from '../../walkthrough/walkthrough.ts';

/** A value of at most this many characters stays on one line. */
const INLINE_MAX = 36;
/** A longer list shows at first only its changed items, and this many at its end. */
const ITEMS_MAX = 8;

/** A part of a list or a record. An index is undefined where the part is absent. */
interface Part {
  readonly name?: string;
  readonly before: number | undefined;
  readonly after: number | undefined;
}

export class ValuePrinter {
  private readonly values: readonly WalkthroughValue[];
  private readonly texts: string[] = [];
  private readonly changed: () => void;
  private showsAll = false;

  /** `changed`: called when the reader unfolds the long lists. */
  constructor(values: readonly WalkthroughValue[], changed: () => void) {
    this.values = values;
    this.changed = changed;
  }

  text(index: number): string {
    const value = this.values[index];
    if (typeof value === 'string') return value;
    this.texts[index] ??=
      'items' in value
        ? `[${value.items.map((item) => this.text(item)).join(', ')}]`
        : `{${value.fields.map(([name, part]) => `${name}: ${this.text(part)}`).join(', ')}}`;
    return this.texts[index];
  }

  /** Undefined unless the value is a record or a map. */
  fields(index: number | undefined): ReadonlyMap<string, number> | undefined {
    const value = this.values[index ?? -1];
    return typeof value === 'object' && 'fields' in value ? new Map(value.fields) : undefined;
  }

  change(before: number | undefined, after: number | undefined): TemplateResult {
    if (after === undefined) return before === undefined ? html`` : html`<mark><del>${this.text(before)}</del></mark>`;
    if (before === undefined) return html`<mark>${this.text(after)}</mark>`;
    const parts = this.partsOf(before, after);
    if (parts !== undefined) return this.list(parts);
    return before === after ? html`${this.text(after)}` : html`<mark>${this.text(before)} → ${this.text(after)}</mark>`;
  }

  /** Undefined unless the value is a list. */
  items(index: number): readonly number[] | undefined {
    const value = this.values[index];
    return typeof value === 'object' && 'items' in value ? value.items : undefined;
  }

  /** Undefined if the value is printed whole. A list of records, such as a log, has a line for each. */
  private partsOf(before: number, after: number): Part[] | undefined {
    const isLong = Math.max(this.text(before).length, this.text(after).length) > INLINE_MAX;
    const oldItems = this.items(before);
    const items = this.items(after);
    if (oldItems && items) {
      const hasRecords = [...oldItems, ...items].some((item) => typeof this.values[item] !== 'string');
      return isLong || hasRecords ? alignItems(oldItems, items) : undefined;
    }
    const oldFields = this.fields(before);
    const fields = this.fields(after);
    if (!oldFields || !fields || !isLong) return undefined;
    const names = new Set([...fields.keys(), ...oldFields.keys()]);
    return [...names].map((name) => ({ name, before: oldFields.get(name), after: fields.get(name) }));
  }

  private list(parts: readonly Part[]): TemplateResult {
    const isShown = ({ before, after }: Part, i: number): boolean =>
      this.showsAll || before !== after || i >= parts.length - ITEMS_MAX || parts[i].name !== undefined;
    const unfold = (): void => {
      this.showsAll = true;
      this.changed();
    };
    const lines = parts.map((part, i) => {
      const { name, before, after } = part;
      if (!isShown(part, i))
        return i === 0 || isShown(parts[i - 1], i - 1)
          ? html`<li><button @click=${unfold}>… more</button></li>`
          : nothing;
      // An item stays on one line, so that a log reads down.
      const value = name === undefined && before === after ? this.text(after as number) : this.change(before, after);
      return html`<li>${name === undefined ? nothing : html`<span class="quiet">${name}:</span> `}${value}</li>`;
    });
    return html`<ul class="walk-value ${parts[0].name === undefined ? 'is-list' : ''}">${lines}</ul>`;
  }
}

/** Pairs items by position, unless a queue has lost its head. */
function alignItems(before: readonly number[], after: readonly number[]): Part[] {
  const dropped = before.length - after.length;
  const isPrefix = after.every((item, i) => item === before[i]);
  const shift = dropped > 0 && !isPrefix && after.every((item, i) => item === before[dropped + i]) ? dropped : 0;
  return Array.from({ length: Math.max(before.length, after.length) }, (_, i) => ({
    before: before[i],
    after: after[i - shift],
  }));
}

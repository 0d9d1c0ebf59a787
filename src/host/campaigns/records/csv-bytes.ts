/**
 * CSV as UTF-8 bytes. A simulated request takes a few microseconds, and joining the texts of its row took longer than that
 * (`npm run bench -- records`). The fields are the same as those of `csvField`.
 */

import { csvField } from '../../../core/sanitize-text.ts';

export type CsvCell = string | number | boolean | undefined;

const COMMA = 44;
const POINT = 46;
const ZERO = 48;
const NEWLINE = 10;
const MILLION = 1_000_000;
/** Any number fits, with the comma after it. */
const NUMBER_BYTES_MAX = 32;
const FIRST_CAPACITY = 1 << 12;

/** By ASCII code: whether a field of only such characters needs neither quotes nor an apostrophe, unless it begins with `-`. */
const IS_PLAIN = Uint8Array.from({ length: 128 }, (_, code) => Number(/[\w ./:-]/.test(String.fromCharCode(code))));

export class CsvBytes {
  length = 0;
  private bytes = Buffer.allocUnsafe(FIRST_CAPACITY);

  /** `fields` are formatted already, and end with a comma. */
  addFields(fields: Uint8Array): void {
    this.reserve(fields.length);
    this.bytes.set(fields, this.length);
    this.length += fields.length;
  }

  add(cell: CsvCell): void {
    this.reserve(NUMBER_BYTES_MAX);
    if (typeof cell === 'string') this.addText(cell);
    else if (typeof cell === 'number') this.addNumber(cell);
    else if (cell !== undefined) this.addText(cell ? 'true' : 'false');
    this.bytes[this.length++] = COMMA;
  }

  endLine(): void {
    this.bytes[this.length - 1] = NEWLINE;
  }

  /** The bytes so far, which are valid until the next field is added. */
  drain(): Uint8Array {
    const { length } = this;
    this.length = 0;
    return this.bytes.subarray(0, length);
  }

  private reserve(count: number): void {
    if (this.length + count > this.bytes.length) this.bytes = Buffer.concat([this.bytes], 2 * (this.length + count));
  }

  private addText(text: string): void {
    this.reserve(text.length + 1);
    const { bytes, length } = this;
    let count = 0;
    while (count < text.length) {
      const code = text.charCodeAt(count);
      if (code >= IS_PLAIN.length || IS_PLAIN[code] === 0) break;
      bytes[length + count++] = code;
    }
    if (count === text.length && text[0] !== '-') this.length += count;
    else this.addAny(text);
  }

  /** Whole numbers and times are sums of millionths. */
  private addNumber(value: number): void {
    const millionths = Math.round(value * MILLION);
    if (!(value >= 0 && value < 1e9 && millionths / MILLION === value)) {
      this.addAny(value);
      return;
    }
    const whole = value | 0;
    let digits = 1;
    for (let power = 10; power <= whole; power *= 10) digits++;
    this.addDigits(whole, digits);
    if (whole === value) return;
    this.bytes[this.length++] = POINT;
    this.addDigits((millionths - whole * MILLION) | 0, 6);
    while (this.bytes[this.length - 1] === ZERO) this.length--;
  }

  private addDigits(value: number, digits: number): void {
    const { bytes, length } = this;
    let rest = value;
    for (let at = length + digits - 1; at >= length; at--) {
      const tens = (rest / 10) | 0;
      bytes[at] = ZERO + rest - 10 * tens;
      rest = tens;
    }
    this.length += digits;
  }

  private addAny(cell: CsvCell): void {
    const field = csvField(cell);
    this.reserve(Buffer.byteLength(field) + 1);
    this.length += this.bytes.write(field, this.length);
  }
}

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { jsonParts, parseJson } from '../../../src/host/files/json.ts';

const SETTINGS = { seed: 1, numRuns: 500 };
/** Also what JSON leaves out or writes as null. */
const data = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 5, withCrossShrink: true },
    fc.constantFrom(undefined, null, true, Number.NaN, Number.POSITIVE_INFINITY, -0, 1e21, '"', '\\', '\\"', '[}', '€'),
    fc.double(),
    fc.string({ unit: 'binary' }),
    fc.array(tie('value'), { maxLength: 4 }),
    fc.dictionary(fc.oneof(fc.string(), fc.constantFrom('a', '__proto__', ':,"')), tie('value'), { maxKeys: 4 }),
  ),
})).value;

describe('JSON of any length', () => {
  it.each([0, 2])('is written as JSON.stringify writes it, indented by %i', (indent) => {
    fc.assert(
      fc.property(data, (value) => {
        const whole = JSON.stringify(value, null, indent) ?? 'null';
        expect([...jsonParts(value, indent)].join('')).toBe(whole);
      }),
      SETTINGS,
    );
  });

  it('is read as JSON.parse reads it, however little is read at once', () => {
    fc.assert(
      fc.property(fc.array(data, { minLength: 1 }), fc.constantFrom(0, 2), (value, indent) => {
        const text = JSON.stringify(value, null, indent);
        const longest = Math.max(...(text.match(/"(?:[^"\\]|\\.)*"|[^\s",:[\]{}]+/gs) ?? ['']).map(byteLength), 2);
        expect(parseJson(Buffer.from(text), longest)).toEqual(JSON.parse(text));
      }),
      SETTINGS,
    );
  });

  it.each(['[1,2', '{"a":1,"b', '{"a":tru}', '[1 2 3]', '[1,2],3', '[1,2,]', '{"a","b":1}'])(
    'is refused where it is none: %s',
    (text) => {
      expect(() => parseJson(Buffer.from(text), 2)).toThrow(SyntaxError);
    },
  );
});

const byteLength = (text: string): number => Buffer.byteLength(text);

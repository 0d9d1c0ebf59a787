import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { HistoryValue } from '../../../../src/engine/verify/history/history-value.ts';
import { checkLinearizability } from '../../../../src/engine/verify/linearizability/check-linearizability.ts';
import { initialStateProblem } from '../../../../src/engine/verify/linearizability/initial-states.ts';
import type { Model } from '../../../../src/engine/verify/linearizability/model.ts';
import { kv } from '../../../../src/engine/verify/linearizability/models/kv.ts';
import { multiRegister } from '../../../../src/engine/verify/linearizability/models/multi-register.ts';
import { MODELS } from '../../../../src/engine/verify/linearizability/models.ts';
import { anyHistory } from './any-history.ts';
import { bruteForce } from './brute-force.ts';
import { SPECIFICATIONS } from './specifications.ts';

/** What objects may begin with, for histories whose values are 1, 2 and 3; 9 stands for all that nobody sees. */
const scalars: HistoryValue[] = [null, 1, 2, 3, 9];
const pairs = [1, 2, 3, 9].flatMap((a) => [[a], ...[1, 2, 3].map((b) => [a, b])]);
const triples = pairs.filter((pair) => pair.length === 2).flatMap((pair) => [1, 2, 3].map((c) => [...pair, c]));
const registers = scalars.flatMap((x) => scalars.flatMap((y) => scalars.map((z) => ({ x, y, z }))));
const STARTS: Readonly<Record<string, readonly HistoryValue[]>> = {
  register: scalars,
  'cas-register': scalars,
  kv: [...scalars, ...pairs, ...triples],
  mutex: ['free', 'held'],
  counter: [0, 1, 5],
  queue: [[], [1], [2, 1]],
  'fifo-queue': [[], [1], [2, 1]],
  'unordered-queue': [[], [1], [2, 2, 1]],
  set: [[], [3, 1]],
  'multi-register': registers,
};
/** As the naive specifications have them. */
const stateOf = (model: string, start: HistoryValue): HistoryValue =>
  model === 'mutex' ? start === 'held' : model === 'set' ? [...(start as number[])].sort() : start;

describe('kv agrees with brute force', () => {
  it('where appends lengthen texts', () => {
    const specification = SPECIFICATIONS['kv of texts'];
    const counts = { linearizable: 0, 'not-linearizable': 0, unknown: 0 };
    const property = fc.property(anyHistory('kv of texts'), (operations) => {
      const { verdict } = checkLinearizability(operations, kv);
      counts[verdict]++;
      expect(verdict).toBe(bruteForce(operations, specification) ? 'linearizable' : 'not-linearizable');
      const starts = ['', 'a', 'ab', 'aba', 'b', 'x', 'xa', 'abab', 'ba'];
      const some = starts.some((initial) => bruteForce(operations, { ...specification, initial }));
      const unknown = checkLinearizability(operations, kv, { initial: 'unknown' }).verdict;
      expect(unknown).toBe(some ? 'linearizable' : 'not-linearizable');
    });
    fc.assert(property, { seed: 5, numRuns: 500 });
    expect(Math.min(counts.linearizable, counts['not-linearizable'])).toBeGreaterThan(50);
  });
});

describe('multi-register agrees with brute force', () => {
  it('where transactions append to lists', () => {
    const specification = SPECIFICATIONS['multi-register of lists'];
    const lists = [null, 1, [1], [2], [3], [9], [1, 1], [1, 2], [2, 1], [9, 1]];
    const starts = lists.flatMap((x) => lists.map((y) => ({ x, y })));
    const counts = { linearizable: 0, 'not-linearizable': 0, unknown: 0 };
    const property = fc.property(anyHistory('multi-register of lists', { size: 4 }), (operations) => {
      const { verdict } = checkLinearizability(operations, multiRegister);
      counts[verdict]++;
      expect(verdict).toBe(bruteForce(operations, specification) ? 'linearizable' : 'not-linearizable');
      const some = starts.some((initial) => bruteForce(operations, { ...specification, initial }));
      const unknown = checkLinearizability(operations, multiRegister, { initial: 'unknown' }).verdict;
      expect(unknown).toBe(some ? 'linearizable' : 'not-linearizable');
    });
    fc.assert(property, { seed: 6, numRuns: 300 });
    expect(Math.min(counts.linearizable, counts['not-linearizable'])).toBeGreaterThan(50);
  });
});

describe.each([...MODELS])('%s agrees with brute force', (name, model: Model) => {
  it.each([false, true])('from any start that is given, and from unknown ones, values unique: %s', (unique) => {
    const counts = { linearizable: 0, 'not-linearizable': 0, unknown: 0 };
    const { apply } = SPECIFICATIONS[name];
    const property = fc.property(anyHistory(name, { unique, size: 5 }), fc.nat(), (operations, i) => {
      const from = (start: HistoryValue) => bruteForce(operations, { initial: stateOf(name, start), apply });
      const starts = STARTS[name];
      const initial = starts[i % starts.length];
      // Its registers are all given one value.
      const value = name === 'multi-register' ? (initial as { x: HistoryValue }).x : initial;
      const known = checkLinearizability(operations, model, { initial: value }).verdict;
      const same = name === 'multi-register' ? { x: value, y: value, z: value } : initial;
      expect(known).toBe(from(same) ? 'linearizable' : 'not-linearizable');
      if (initialStateProblem(model, 'unknown') !== undefined) return;
      const { verdict } = checkLinearizability(operations, model, { initial: 'unknown' });
      counts[verdict]++;
      expect(verdict).toBe(starts.some(from) ? 'linearizable' : 'not-linearizable');
    });
    fc.assert(property, { seed: 4, numRuns: name === 'multi-register' ? 80 : 250 });
    if (initialStateProblem(model, 'unknown') === undefined)
      expect(Math.min(counts.linearizable, counts['not-linearizable'])).toBeGreaterThan(10);
  });

  it.each([false, true])('on small histories, values unique: %s', (unique) => {
    const counts = { linearizable: 0, not: 0 };
    fc.assert(
      fc.property(anyHistory(name, { unique }), (operations) => {
        const expected = bruteForce(operations, SPECIFICATIONS[name]);
        counts[expected ? 'linearizable' : 'not']++;
        const { verdict } = checkLinearizability(operations, model);
        expect(verdict).toBe(expected ? 'linearizable' : 'not-linearizable');
      }),
      { seed: 1, numRuns: 1200 },
    );
    // The comparison means something only if both verdicts are common.
    expect(counts.linearizable).toBeGreaterThan(120);
    expect(counts.not).toBeGreaterThan(120);
  });
});

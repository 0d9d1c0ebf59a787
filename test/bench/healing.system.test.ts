/** A short version of `npm run validate -- healing`. */
import { describe, expect, it } from 'vitest';
import { acceptedTrial, checkTrial } from '../../bench/healing/check-trial.ts';
import { TURNS } from '../../bench/healing/generate.ts';
import { breadth } from '../full.ts';

const numbers = Array.from({ length: breadth({ ci: 1, full: 10 }) * TURNS.length }, (_, i) => i + 1);
/** These have found misplaced blocks and a disk that stayed slow. */
const FOUND = [138, 282, 330];

describe('a healed fault', () => {
  it.each([...new Set([...numbers, ...FOUND])])('leaves no trace in system %i', (number) => {
    expect(checkTrial(acceptedTrial(number)).traces).toEqual([]);
  });
});

describe('the check of healed faults', () => {
  it('finds a fault that has not healed', () => {
    const first = { delay: 'nodes of db', by: '200ms' };
    const { traces } = checkTrial({ ...acceptedTrial(TURNS.indexOf('pool')), first, firstSeconds: 1000 });
    expect(traces.map(({ harm }) => harm)).toContain('latency after the rest');
  });
});

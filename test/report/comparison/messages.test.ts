import { expect, it } from 'vitest';
import { answerNotes } from '../../../src/report/comparison/messages.ts';
import { compare } from './invented-runs.ts';

it('says when alerts are compared in extrapolated time', () => {
  const notes = (asked: string, extrapolated: number): string => {
    const run = { 'alerts.perWeek': 1, 'cost.perYear': 1, extrapolatedSeconds: extrapolated };
    return answerNotes(compare([[run], [run], [run]], { metrics: [asked] }))[0]?.text ?? '';
  };
  expect(notes('alerts.perWeek', 60)).toContain('Use --no-fast-forward to compare such alerts');
  expect(notes('alerts.perWeek', 0)).toBe('');
  expect(notes('cost.perYear', 60)).toBe('Steady time was extrapolated; --no-fast-forward turns that off.');
});

import { expect, it } from 'vitest';
import type { Comparison } from '../../../src/compare/comparison.ts';
import { answeredSentence } from '../../../src/report/comparison/messages.ts';

const sentence = (asked: string, ...shares: readonly number[]): string => {
  const metric = (name: string) => ({ name, unit: 'share', better: 'higher', asked: name === asked }) as const;
  const variants = shares.map((mean, i) => ({
    name: `v${i}`,
    at: [i],
    runs: 3,
    means: [null, { mean, ci95: null, runs: 3 }],
  }));
  const metrics = [metric('latency.web.call.p99'), metric('availability.requests')];
  return answeredSentence({ metrics, variants } as unknown as Comparison);
};

it('says that latencies leave out who was not answered, where that makes a difference', () => {
  expect(sentence('latency.web.call.p99', 0.77, 0.2, 0.5)).toBe(
    ' Latencies cover only successful calls, which are 20 % with v1 and 77 % with v0.',
  );
  expect(sentence('latency.web.call.p99', 0.995, 1)).toBe('');
  expect(sentence('availability.requests', 0.2, 1)).toBe('');
});

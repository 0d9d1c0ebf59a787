import { expect, it } from 'vitest';
import { afterDelay } from '../../../src/algorithms/hedging/after-delay.ts';
import { defaultValues, type ParameterValues } from '../../../src/core/parameters.ts';

const hedgerWith = (options: ParameterValues) =>
  afterDelay.create({ now: () => 0, random: () => 0, record() {} }, defaultValues(afterDelay.options, options));

it('hedges a request that is slower than 95 % of the first 64', () => {
  const hedger = hedgerWith({});
  for (let latency = 640; latency > 10; latency -= 10) hedger.observed?.(latency);
  expect(hedger.delay()).toBe(Infinity);
  hedger.observed?.(10);
  expect(hedger.delay()).toBe(10 * Math.ceil(0.95 * 64) + 1);
});

it('hedges just after a fixed time, or at once', () => {
  expect(hedgerWith({ time: 500 }).delay()).toBe(501);
  expect(hedgerWith({ time: 0 }).delay()).toBe(0);
});

it('hedges the share of the calls that its budget allows', () => {
  const hedger = hedgerWith({ budget: 0.25 });
  const call = () => {
    hedger.called?.();
    return hedger.allows();
  };
  const hedges = Array.from({ length: 400 }, call);
  expect(hedges.slice(300).filter(Boolean)).toHaveLength(25);
});

import { describe, expect, it } from 'vitest';
import { metricsOf } from '../../../src/engine/measure/metrics.ts';
import { summarizeObjective } from '../../../src/engine/measure/objective/objective.ts';
import { summarize } from '../../../src/engine/measure/summarize.ts';
import { formatMetric } from '../../../src/report/expectation-value.ts';
import { compiled, messagesOf } from '../../scenario/describe-system.ts';
import { runText } from '../service-runtime/run-text.ts';

const api = (objective: string, external: string): string => `duration: 200s
objective: ${objective}
services: {api: {kind: external, ${external}}}
clients:
  users: {target: api, arrivals: {constant: 20/s}, retry: none, timeout: 2s}
  probes: {kind: probe, target: api, every: 1s, retry: none}
expect: [objective.budgetUsed <= 100%]`;

function measure(text: string) {
  compiled(text);
  const metrics = metricsOf(summarize([runText(text)]));
  return (name: string): number => metrics.get(`objective.${name}`) ?? Number.NaN;
}

describe('an objective', () => {
  it('spends its budget on unanswered requests', () => {
    const of = measure(api('99%', 'outages: [{at: 10.01s, for: 1s}]'));
    expect([of('badRequests'), of('slowRequests'), of('attained'), of('met')]).toEqual([20, 0, 0.995, 1]);
    expect(of('budgetRequests')).toBeCloseTo(40, 6);
    expect(of('budgetUsed')).toBeCloseTo(0.5, 6);
  });

  it('can be expected to overspend its budget, in per cent', () => {
    const expecting = (value: string): string => api('99%', '').replace('<= 100%', `> ${value}`);
    expect(compiled(expecting('300%')).expect[0].value).toBe(3);
    expect(formatMetric('objective.budgetUsed > 300%', 14)).toBe('1400 %');
    expect(messagesOf(expecting('300')).join()).toMatch(/300%/);
    expect(messagesOf(expecting('300%').replace('budgetUsed', 'attained')).join()).toMatch(/more than 100%/);
  });

  it('counts answers beyond its limit: e⁻³ of exponential latencies with a third of it as their mean', () => {
    const of = measure(api('99% within 300ms', 'latency: {exponential: 100ms}'));
    expect(Math.abs(1 - of('attained') - Math.exp(-3))).toBeLessThan(0.012);
    expect(of('met')).toBe(0);
  });

  it('distinguishes latencies that are closer than a bucket of the histogram', () => {
    const of = measure(api('99% within 300ms', 'latency: {uniform: 299.7ms..300.1ms}'));
    expect(Math.abs(of('attained') - 0.75)).toBeLessThan(0.04);
  });

  it('can be about the probes', () => {
    expect(measure(api('{share: 99%, clients: probes}', ''))('budgetRequests')).toBeCloseTo(2, 6);
  });

  it('is met by a run that uses exactly its budget', () => {
    const run = (slow: number) => ({ share: 0.999, requests: 1000, unanswered: 0, slow });
    expect(summarizeObjective([run(1), run(3)])).toMatchObject({ runs: 2, runsMet: 1, attained: 0.998 });
  });

  it('is what burn rates are about, unless monitoring has its own', () => {
    const objectiveOf = (monitoring: string) =>
      compiled(`${api('99.5%', '')}\nalerts: sre-workbook\n${monitoring}`).monitoring?.objective;
    expect([objectiveOf(''), objectiveOf('monitoring: {objective: 99.9%}')]).toEqual([0.995, 0.999]);
  });

  it.each([
    ['100%', 'an objective of 100 % has no error budget'],
    ['{share: 99%, clients: user}', 'there is no client "user"'],
    ['99% within 300', expect.stringContaining('300')],
  ])('refuses %s', (objective, message) => {
    expect(messagesOf(api(objective, ''))).toEqual([message]);
  });
});

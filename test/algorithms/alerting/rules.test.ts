import { describe, expect, it } from 'vitest';
import { type MonitoredService, WHOLE_SERVICE } from '../../../src/algorithms/alerting/alerting.ts';
import { burnRate } from '../../../src/algorithms/alerting/burn-rate.ts';
import { threshold } from '../../../src/algorithms/alerting/threshold.ts';
import { HOUR, MINUTE, SECOND } from '../../../src/core/time.ts';

const SERVICE: MonitoredService = {
  name: 'web',
  errors: () => 0.25,
  requests: () => 40,
  latency: (quantile) => Math.round(quantile * SECOND),
  utilization: () => 0.5,
  queue: () => 7,
  ready: () => 2,
  silent: () => [1],
  answering: () => [0, 2],
  nameOf: String,
};

describe('expr', () => {
  const holds = (expr: string, service = SERVICE) => threshold.create({ expr, window: MINUTE }, 0.999).holds(service);

  it.each([
    ['>', [6]],
    ['>=', [6, 7]],
    ['<', [8]],
    ['<=', [7, 8]],
    ['==', [7]],
    ['!=', [6, 8]],
  ])('finds a queue of 7 %s %j', (operator, limits) => {
    expect([6, 7, 8].filter((limit) => holds(`queue ${operator} ${limit}`).length > 0)).toEqual(limits);
  });

  it.each([
    'errors == 25%',
    'requests == 40/s',
    'p50 == 500ms',
    'p90 == 900ms',
    'p95 == 950ms',
    'p99 == 990ms',
    'p999 == 999ms',
    'utilization == 50%',
    'ready == 2',
  ])('reads the metric of %s', (expr) => {
    expect(holds(expr)).toEqual([WHOLE_SERVICE]);
  });

  it('fires for each machine on its own', () => {
    expect(holds('up == 0')).toEqual([1]);
    expect(holds('up == 1')).toEqual([0, 2]);
  });

  it('is silent without a value', () => {
    expect(holds('errors != 5%', { ...SERVICE, errors: () => Number.NaN })).toEqual([]);
  });
});

describe('burnRate', () => {
  function fires(inHour: number, inFiveMinutes: number, options = {}): boolean {
    const errors = { [HOUR]: inHour, [5 * MINUTE]: inFiveMinutes };
    const rule = burnRate.create({ burnRate: 14.4, longWindow: HOUR, ...options }, 0.999);
    return rule.holds({ ...SERVICE, errors: (window) => errors[window] }).length > 0;
  }

  it('fires only if both windows are above 14.4 times a budget of 0.1 %', () => {
    expect(fires(0.0145, 0.0145)).toBe(true);
    expect(fires(0.0143, 1)).toBe(false);
    expect(fires(1, 0.0143)).toBe(false);
  });

  it("prefers its own objective to the scenario's", () => {
    expect(fires(0.143, 0.143, { objective: 0.99 })).toBe(false);
  });
});

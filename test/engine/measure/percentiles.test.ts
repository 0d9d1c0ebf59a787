import { describe, expect, it } from 'vitest';
import { metricInfo } from '../../../src/engine/measure/metric-info.ts';
import { metricTitle } from '../../../src/engine/measure/metric-title.ts';
import {
  invalidPercentileIn,
  percentileInWords,
  rankOf,
  readPercentile,
  splitPercentile,
} from '../../../src/engine/measure/percentiles.ts';

describe('the name of a percentile', () => {
  it.each([
    ['p5', 'p5', 0.05, '5th'],
    ['p05', 'p5', 0.05, '5th'],
    ['p0.1', 'p0_1', 0.001, '0.1st'],
    ['p9.9', 'p9_9', 0.099, '9.9th'],
    ['p11', 'p11', 0.11, '11th'],
    ['p22', 'p22', 0.22, '22nd'],
    ['p95.0', 'p95', 0.95, '95th'],
    ['p97.5', 'p97_5', 0.975, '97.5th'],
    ['p995', 'p995', 0.995, '99.5th'],
    ['p999', 'p999', 0.999, '99.9th'],
    ['p99.90', 'p999', 0.999, '99.9th'],
    ['p99.05', 'p9905', 0.9905, '99.05th'],
    ['p99.99', 'p9999', 0.9999, '99.99th'],
  ] as const)('%s is %s', (written, name, rank, ordinal) => {
    expect(readPercentile(written)).toBe(name);
    expect(readPercentile(name)).toBe(name);
    expect(rankOf(name)).toBe(rank);
    expect(percentileInWords(name)).toBe(`${ordinal}-percentile`);
  });

  it.each(['p0', 'p00', 'p0.0', 'p100', 'p101', 'p100.0', 'p975', 'p050', 'p999.9', 'p95.', 'p9.9.9'])(
    'is not %s',
    (written) => {
      expect(readPercentile(written)).toBeUndefined();
      expect(invalidPercentileIn(`latency.users.call.${written}`)).toBe(written);
      expect(invalidPercentileIn(`${written} latency`)).toBe(written);
    },
  );

  it('is only the last part of a metric', () => {
    expect(splitPercentile('latency.p1.call.p99.9')).toEqual({ of: 'latency.p1.call', percentile: 'p999' });
    expect(splitPercentile('failover.p95.count')).toBeUndefined();
    expect(invalidPercentileIn('failover.p100.count')).toBeUndefined();
  });

  it.each([
    ['latency.users.read.p97_5', '97.5th-percentile read latency'],
    ['failover.p75', '75th-percentile failover time'],
    ['alerts.timeToDetect.p95', '95th-percentile time to alert'],
    ['repair.timeToRepair.p5', '5th-percentile time to repair'],
  ])('gives %s a title and a unit', (metric, title) => {
    expect(metricTitle(metric, [])).toBe(title);
    expect(metricInfo(metric)).toEqual({ unit: 'seconds', better: 'lower' });
  });
});

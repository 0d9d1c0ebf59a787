import { describe, expect, it } from 'vitest';
import { cellValue } from '../../../src/scenario/files/recording/cell-value.ts';

/** The category "Throughput" in Grafana's valueFormats/categories.ts. */
const PER_SECOND = 'c/s ops/s req/s rd/s wr/s io/s evt/s msg/s rec/s rows/s'.split(' ');
const PER_MINUTE = 'c/m ops/m req/m rd/m wr/m evts/m msgs/m rec/m rows/m'.split(' ');

describe("a value with one of Grafana's throughput units", () => {
  it.each(PER_SECOND)('is a rate per second with %s', (unit) => {
    expect(cellValue(`1.5K ${unit}`)).toEqual({ number: 1500, unit: 1 });
  });

  it.each(PER_MINUTE)('is a rate per minute with %s', (unit) => {
    expect(cellValue(`1.5K ${unit}`)).toEqual({ number: 1500, unit: 60 });
  });
});

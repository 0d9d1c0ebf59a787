import { describe, it } from 'vitest';
import { schedulingAlgorithms } from '../../../src/algorithms/scheduling/registry.ts';
import { checkScheduler } from '../../../src/testing/conformance/check-scheduler.ts';
import { breadth } from '../../full.ts';

const BACKFILLS = ['none', 'reserve', 'any'];
const cases = [...schedulingAlgorithms.values()].flatMap((algorithm) =>
  BACKFILLS.map((backfill) => ({ name: algorithm.name, backfill, algorithm })),
);

describe.each(cases)('$name with backfill $backfill', ({ algorithm, backfill }) => {
  it('passes the conformance tests of schedulers', () =>
    checkScheduler(algorithm, { numRuns: breadth({ ci: 15, full: 40 }), options: { backfill: [backfill] } }));
});

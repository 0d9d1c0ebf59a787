import { describe, it } from 'vitest';
import { detectionAlgorithms } from '../../../src/algorithms/detection/registry.ts';
import { checkDetector } from '../../../src/testing/conformance/check-detector.ts';
import { breadth } from '../../full.ts';

describe.each([...detectionAlgorithms.values()])('$name', (algorithm) => {
  it('passes the conformance tests of failure detectors', () =>
    checkDetector(algorithm, { numRuns: breadth({ ci: 2, full: 8 }) }));
});

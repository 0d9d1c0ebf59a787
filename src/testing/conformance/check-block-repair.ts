/** Conformance tests for block repair policies. The built-in policies pass the same tests. */
import * as fc from 'fast-check';
import { type BlockRepair, type DamagedBlock, PRIORITY_MAX } from '../../algorithms/block-repair/block-repair.ts';
import { optionValues } from './option-values.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

const blocks: fc.Arbitrary<DamagedBlock> = fc
  .tuple(fc.integer({ min: 1, max: 100 }), fc.nat(100), fc.nat(199))
  .map(([needed, spare, some]) => ({ needed, width: needed + spare, fragments: some % (needed + spare) }));

/** Throws an Error that names the failed test and its smallest case. */
export function checkBlockRepair(policy: BlockRepair, settings: ConformanceOptions = {}): void {
  const options = optionValues(policy.options, settings.options);
  const tests = {
    range: fc.property(options, blocks, (values, block) => {
      const priority = policy.priority(block, values);
      const isInRange = Number.isInteger(priority) && priority >= 0 && priority <= PRIORITY_MAX;
      demand(isInRange, `${priority} is not a whole number from 0 to ${PRIORITY_MAX}`);
    }),
    determinism: fc.property(options, blocks, (values, block) => {
      const [first, second] = [0, 1].map(() => policy.priority(block, values));
      demand(first === second, 'the same block got two priorities');
    }),
  };
  runConformanceTests(policy.name, tests, settings);
}

/** The built-in faults pass the conformance tests that plug-ins get. */
import { it } from 'vitest';
import { faultKinds } from '../../../src/engine/faults/registry.ts';
import { checkFault } from '../../../src/testing/conformance/check-fault.ts';
import { breadth } from '../../full.ts';

/** `conformance.test.ts` and `declared-effects.test.ts` check the ignored properties without whole runs. */
const OPTIONS = breadth({
  ci: { numRuns: 1, ignore: ['example', 'effects', 'repeatability', 'cause'] },
  full: { numRuns: 1, ignore: ['example', 'effects'] },
});
/** Generated plans give every fault a target. */
const kinds = [...faultKinds.values()].filter(({ targets }) => targets !== 'none');

it.each(kinds)('$name passes the conformance tests of faults', (kind) => checkFault(kind, OPTIONS));

import { describe, it } from 'vitest';
import { electionRecipes } from '../../../src/algorithms/election/registry.ts';
import { checkElection } from '../../../src/testing/conformance/check-election.ts';
import { breadth } from '../../full.ts';

describe.each([...electionRecipes.values()])('$name', (recipe) => {
  it('passes the conformance tests of election recipes', () =>
    checkElection(recipe, { numRuns: breadth({ ci: 2, full: 4 }) }));
});

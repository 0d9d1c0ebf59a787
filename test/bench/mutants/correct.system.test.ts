import { describe, expect, it } from 'vitest';
import { drawFixedOptions } from '../../../bench/mutants/draw-fixed-options.ts';
import { huntCorrect } from '../../../bench/mutants/hunt-correct.ts';
import { consensusProtocols } from '../../../src/algorithms/consensus/registry.ts';
import { defaultValues } from '../../../src/core/parameters.ts';
import { randomStream } from '../../../src/core/random/random-stream.ts';
import { NO_MESSAGES } from '../../../src/search/hunt/discover-message-kinds.ts';
import { createDraw } from '../../../src/search/hunt/draw/draw.ts';
import { drawPlan } from '../../../src/search/hunt/draw-plan.ts';
import { huntedAlgorithms, isElection } from '../../../src/search/hunt/hunted-algorithm.ts';
import { breadth } from '../../full.ts';

const CONFIGURATIONS = breadth({ ci: 2, full: 4 });
const DRAWN_PLANS = breadth({ ci: 100, full: 300 });
const RUNS_EACH = 8;

/** Later versions are hunted in `test/search/hunt/upgrades.system.test.ts`, recipes in `elections.test.ts` beside it. */
const hunted = huntedAlgorithms().filter(
  ({ name }) => consensusProtocols.get(name)?.succeeds === undefined && !isElection(name),
);

describe.each(hunted)('$name under options that a user has fixed', (protocol) => {
  it('is drawn in clusters that a file would be accepted for', () => {
    for (let seed = 0; seed < DRAWN_PLANS; seed++) {
      const options = drawFixedOptions(protocol, createDraw(randomStream(seed, 'fixed')));
      const plan = drawPlan({ protocol: protocol.name, options, beyond: false, ...NO_MESSAGES }, seed);
      expect(plan.options).toMatchObject(options);
      expect(protocol.check?.(defaultValues(protocol.options, plan.options), plan.voters)).toBeUndefined();
    }
  });

  it('is not blamed for anything', () => {
    for (let seed = 1; seed <= CONFIGURATIONS; seed++) {
      expect(huntCorrect(protocol, NO_MESSAGES, seed, RUNS_EACH)).toEqual([]);
    }
  });
});

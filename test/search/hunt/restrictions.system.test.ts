import { describe, expect, it } from 'vitest';
import { checkRestrictions, type RestrictionArguments, readRestrictions } from '../../../src/cli/hunt-restrictions.ts';
import { CANARY, withCanary } from '../../../src/search/hunt/canary.ts';
import type { HuntSpace } from '../../../src/search/hunt/hunt-space.ts';
import { buildPlan } from '../../../src/search/hunt/plan-source.ts';
import { planToScenario } from '../../../src/search/hunt/plan-to-scenario.ts';
import { huntedRunOptions } from '../../../src/search/hunt/restrictions.ts';
import { runPlan } from '../../../src/search/hunt/run-plan.ts';

const spaceOf = (args: RestrictionArguments, protocol = 'raft'): HuntSpace => ({
  protocol,
  options: {},
  messageKinds: [],
  beyond: false,
  ...readRestrictions(args),
});

/** Half of them are mutations. */
function plansOf(space: HuntSpace) {
  const drawn = Array.from({ length: 30 }, (_, seed) => buildPlan(space, { seed }));
  const near = (seed: number) => ({ plan: drawn[seed], other: drawn[0], reached: 500_000 });
  return [...drawn, ...drawn.map((_, seed) => buildPlan(space, { seed, near: near(seed) }))];
}

const distinct = <T>(values: readonly T[]): T[] => [...new Set(values)].sort();

describe('the restrictions of a hunt', () => {
  it('limit sizes, transports and admin operations, in mutations too', () => {
    const plans = plansOf(spaceOf({ voters: '5..6', spares: '0', transport: 'datagram', adminOperations: false }));
    expect(distinct(plans.map(({ voters }) => voters))).toEqual([5, 6]);
    expect(
      distinct(
        plans.map(({ spares, transport, adminOperations }) => `${spares} ${transport} ${adminOperations.length}`),
      ),
    ).toEqual(['0 datagram 0']);
  });

  it('limit the faults of the scenario, and leave most runs with some', () => {
    const kinds = plansOf(spaceOf({ faults: ['crash', 'pause'] })).map((plan) =>
      planToScenario(plan).faults.flatMap(({ kind }) => (kind === 'heal' ? [] : [kind])),
    );
    expect(distinct(kinds.flat())).toEqual(['crash', 'pause']);
    expect(kinds.filter(({ length }) => length > 0).length).toBeGreaterThan(55);
    const others = plansOf(spaceOf({ excludeFaults: 'crash' })).flatMap(({ faults }) => faults.map(({ kind }) => kind));
    expect(others).toContain('pause');
    expect(others).not.toContain('crash');
  });

  it('leave properties out', () => {
    const broken = (seed: number, args: RestrictionArguments): string[] => {
      const options = huntedRunOptions(readRestrictions(args).restrictions);
      const { violations } = withCanary(CANARY.space, () => runPlan(buildPlan(CANARY.space, { seed }), options));
      return distinct(violations.map(({ property }) => property));
    };
    const seed = Array.from({ length: 50 }, (_, i) => i).find((each) => broken(each, {}).length > 0) ?? -1;
    const [first] = broken(seed, {});
    expect(first).toBeDefined();
    expect(broken(seed, { ignore: first })).not.toContain(first);
    expect(broken(seed, { properties: first })).toEqual([first]);
  });

  it.each<[RestrictionArguments, string, string?]>([
    [{ faults: 'crahs' }, 'did you mean crash?'],
    [{ faults: '' }, 'unknown name ""'],
    [{ voters: '5..3' }, '--voters takes a number or a range from 1 to 15'],
    [{ voters: '1e3' }, '--voters takes'],
    [{ transport: 'udp' }, 'it takes any of stream, datagram'],
    [{ ignore: 'exception' }, 'always reported'],
    [{ ignore: 'liveness', properties: 'liveness' }, 'in both'],
    [{ faults: 'bit-rot' }, 'need --beyond'],
    [{ transport: 'datagram' }, 'no generated run of chubby', 'chubby'],
  ])('refuse %j', (args, message, protocol) => {
    expect(() => checkRestrictions(spaceOf(args, protocol), args)).toThrow(message);
  });

  it('are absent without options', () => {
    expect(readRestrictions({ adminOperations: true })).toEqual({});
  });
});

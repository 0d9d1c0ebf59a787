/** Conformance tests for block placement policies, on arbitrary clusters. The built-in policies pass the same tests. */
import * as fc from 'fast-check';
import type { BlockPlacement } from '../../algorithms/block-placement/block-placement.ts';
import { detachedEnvironment } from '../../algorithms/inert-environment.ts';
import type { ParameterValues } from '../../core/parameters.ts';
import { randomStream } from '../../core/random/random-stream.ts';
import { optionValues } from './option-values.ts';
import { type ConformanceOptions, demand, runConformanceTests } from './run-conformance-tests.ts';

interface PlacementCase {
  readonly servers: readonly { readonly zone: number; readonly rack: number; readonly isUp: boolean }[];
  readonly width: number;
  readonly seed: number;
}

const cases: fc.Arbitrary<PlacementCase> = fc.record({
  servers: fc.array(fc.record({ zone: fc.nat(2), rack: fc.nat(2), isUp: fc.constantFrom(true, true, false) }), {
    minLength: 1,
    maxLength: 20,
    size: 'max',
  }),
  width: fc.integer({ min: 1, max: 9 }),
  seed: fc.nat(1000),
});

/** Places blocks, and repairs each after the loss of its first fragment. Returns every choice. */
function placeBlocks(policy: BlockPlacement, options: ParameterValues, { servers, ...rest }: PlacementCase): number[] {
  const random = randomStream(rest.seed, 'placement');
  const width = Math.min(rest.width, servers.length);
  const places = servers.map(({ zone, rack }) => ({ zone: `z${zone}`, rack: `z${zone}/r${rack}` }));
  const placer = policy.create({ ...detachedEnvironment(policy), servers: places, width, random }, options);
  const choices: number[] = [];
  const add = (holders: readonly number[], lost?: number): number[] => {
    const isEligible = (server: number): boolean =>
      servers[server].isUp && server !== lost && !holders.includes(server);
    const chosen = placer.choose(Object.freeze([...holders]), isEligible, random);
    if (chosen === undefined) {
      demand(!servers.some((_, server) => isEligible(server)), 'it chose no server although one is eligible');
      return [...holders];
    }
    demand(servers[chosen] !== undefined && isEligible(chosen), `it chose the ineligible server ${chosen}`);
    choices.push(chosen);
    return [...holders, chosen];
  };
  for (let block = 0; block < 10; block++) {
    let holders: number[] = [];
    for (let i = 0; i < width; i++) holders = add(holders);
    const misplacement = placer.misplacement?.(holders) ?? 0;
    const reversed = placer.misplacement?.(holders.toReversed()) ?? 0;
    demand(
      misplacement >= 0 && misplacement === reversed,
      'its misplacement is negative, or depends on the order of the holders',
    );
    add(holders.slice(1), holders[0]);
  }
  return choices;
}

/** Throws an Error that names the failed test and its smallest case. */
export function checkBlockPlacement(policy: BlockPlacement, settings: ConformanceOptions = {}): void {
  const options = optionValues(policy.options, settings.options);
  const tests = {
    eligibility: fc.property(options, cases, (values, each) => {
      placeBlocks(policy, values, each);
    }),
    determinism: fc.property(options, cases, (values, each) => {
      const [first, second] = [0, 1].map(() => placeBlocks(policy, values, each).join());
      demand(first === second, 'it chose other servers with the same random stream');
    }),
  };
  runConformanceTests(policy.name, tests, settings);
}

/** Options as people set them in a scenario: sensible ones, and any others that a file is accepted with. */

import {
  defaultValues,
  type Parameter,
  type ParameterValue,
  type ParameterValues,
  type Range,
} from '../../src/core/parameters.ts';
import { MILLISECOND, SECOND } from '../../src/core/time.ts';
import type { Draw } from '../../src/search/hunt/draw/draw.ts';
import { type HuntedAlgorithm, isElection } from '../../src/search/hunt/hunted-algorithm.ts';
import { type LeaseTerms, leaseTerms } from '../../src/service-kinds/worker-group/hunt/lease-terms.ts';

const COUNT_MAX = 5;
/** How often a value is one of those that are worth a try. */
const SENSIBLE = 0.4;
/** Others lie within this factor of the default. */
const FAR = 50;
const ATTEMPTS = 1000;
const VOTERS_MAX = 7;
const CALLS_A_TAKEOVER = 200;

/** One to five options that work together in a cluster of some size. */
export function drawFixedOptions(protocol: HuntedAlgorithm, draw: Draw): ParameterValues {
  const { options } = protocol;
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const names = Array.from({ length: 1 + draw.integer(COUNT_MAX) }, () => draw.pick(Object.keys(options)));
    const fixed = Object.fromEntries([...new Set(names)].map((name) => [name, drawValue(options[name], draw)]));
    const filled = defaultValues(protocol.options, fixed);
    if (isElection(protocol.name) && isRestless(leaseTerms({ protocol: protocol.name, options: fixed }))) continue;
    const sizes = Array.from({ length: VOTERS_MAX }, (_, i) => i + 1);
    if (sizes.some((voters) => protocol.check?.(filled, voters) === undefined)) return fixed;
  }
  throw new RangeError(`no options of ${protocol.name} work together`);
}

/** Runs last for several takeovers: with a thousand calls to the store in each, one configuration takes minutes. */
const isRestless = ({ takeover, shortest }: LeaseTerms): boolean => takeover > CALLS_A_TAKEOVER * shortest;

/** Of a choice only what is worth a try: the others may promise less, as stale reads do. */
function drawValue(parameter: Parameter, draw: Draw): ParameterValue {
  const { type, swarm = [], default: standard = 0 } = parameter;
  if (type === 'boolean') return draw.chance(0.5);
  const sensible = swarm.length > 0 && draw.chance(SENSIBLE);
  if (sensible || typeof type === 'object') return swarm.length > 0 ? draw.pick(swarm) : standard;
  if (type === 'duration-range') {
    const min = near((standard as Range).min, parameter, draw);
    // Timeouts that are all the same are none that Raft is made for: votes can be split for ever (§5.2).
    return { min, max: draw.between(1.1 * min, 4 * min) };
  }
  return typeof standard === 'number' ? near(standard, parameter, draw) : standard;
}

function near(standard: number, { type, min = 0, max = Number.POSITIVE_INFINITY }: Parameter, draw: Draw): number {
  // An interval of a microsecond would keep machines busy with nothing else.
  if (draw.chance(0.1)) return type === 'duration' && min > 0 ? Math.max(min, MILLISECOND) : min;
  const usual = standard > 0 ? standard : type === 'duration' ? 20 * MILLISECOND : 1;
  const most = type === 'duration' ? Math.min(max, 10 * SECOND) : max;
  return Math.max(min, Math.min(most, draw.between(usual / FAR, usual * (type === 'integer' ? 4 : FAR))));
}

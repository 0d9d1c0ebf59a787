/** Validates the options of a check. A misspelt option would have no effect, and must not make a test pass. */

import { nearestName } from '../core/nearest-name.ts';
import { parameterProblem } from '../core/parameter-problem.ts';
import type { ParameterValues } from '../core/parameters.ts';
import type { StoreAlgorithm } from '../search/hunt/hunted-algorithm.ts';

/** RangeError for a name that is not among `known`. `option`: where it was given; `what`: what it should name. */
export function requireKnown(option: string, what: string, name: string, known: readonly string[]): void {
  if (known.includes(name)) return;
  const near = nearestName(name, known);
  const hint = near === undefined ? `known are ${known.join(', ') || 'none'}` : `did you mean "${near}"?`;
  throw new RangeError(`${option}: no ${what} is called "${name}": ${hint}`);
}

/** RangeError for an option that the protocol does not have, or a value that does not fit its descriptor. TypeError for what is no protocol. */
export function requireConfiguration(algorithm: StoreAlgorithm, given: ParameterValues): void {
  if (typeof algorithm?.create !== 'function' || 'nodes' in algorithm)
    throw new TypeError(
      `${algorithm?.name ?? algorithm} is no consensus protocol or replication scheme: test a protocol definition with checkSystem, exploreSystem and replaySystem, and a kind of service with checkServiceKind`,
    );
  const { name: protocol, options } = algorithm;
  for (const [name, value] of Object.entries(given)) {
    requireKnown('configuration', `option of ${protocol}`, name, Object.keys(options));
    const wrong = parameterProblem(options[name], value);
    if (wrong !== undefined) throw new RangeError(`configuration: ${name} ${wrong}`);
  }
}

/** A consensus protocol or a replication scheme as a system. Its clients send each operation once, so it needs no sessions. */
import type { ParameterValues } from '../../core/parameters.ts';
import type { StoreAlgorithm } from '../../search/hunt/hunted-algorithm.ts';
import { demandNames } from '../../search/protocols/define-system.ts';
import { consensusSystem } from '../../search/protocols/stores/consensus-system.ts';
import { schemeSystem } from '../../search/protocols/stores/scheme-system.ts';
import type { SystemDefinition } from '../../search/protocols/system.ts';
import { requireConfiguration } from '../require-known.ts';

/**
 * The default is three replicas with the algorithm's default options. Spread the result to add properties.
 *
 * @example
 * it('is linearizable', () => checkSystem(systemOfAlgorithm(myProtocol, { replicas: 5 }), { runs: 500 }), 120_000);
 */
export function systemOfAlgorithm(
  algorithm: StoreAlgorithm,
  options: { readonly replicas?: number; readonly configuration?: ParameterValues } = {},
): SystemDefinition {
  demandNames('systemOfAlgorithm', Object.keys(options), ['replicas', 'configuration']);
  const { replicas = 3, configuration = {} } = options;
  requireConfiguration(algorithm, configuration);
  return 'guarantees' in algorithm
    ? schemeSystem(algorithm, configuration, replicas, 'datagram')
    : consensusSystem(algorithm, configuration, replicas);
}

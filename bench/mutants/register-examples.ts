/** Registers the kinds of services, and the example plug-ins that the benchmark treats like built-in algorithms. */
import '../../src/service-kinds/registry.ts';
import { vsr } from '../../examples/vsr/vsr.ts';
import { registerConsensus } from '../../src/algorithms/consensus/registry.ts';

registerConsensus(vsr);
